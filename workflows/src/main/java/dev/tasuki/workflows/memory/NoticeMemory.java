package dev.tasuki.workflows.memory;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.protocol.notice.NoticeRequest;
import dev.tasuki.protocol.notice.NoticeTold;
import io.temporal.activity.ActivityOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Sends the notice once, and ends after a quiet period without a repeat. */
public final class NoticeMemory implements MemoryWorkflow {
  private static final ActivityOptions TELLING =
      ActivityOptions.newBuilder()
          .setStartToCloseTimeout(Duration.ofSeconds(30))
          .setScheduleToCloseTimeout(Duration.ofHours(1))
          .setSummary("announces a problem")
          .build();

  /** No repeat makes up for a lost one, so it has to outlast a weekend without workers or chat. */
  private static final ActivityOptions TELLING_OWNER =
      ActivityOptions.newBuilder(TELLING).setScheduleToCloseTimeout(Duration.ofDays(3)).build();

  private long came;

  @Override
  public void run(Remembered thing) {
    thing.tell().ifPresent(NoticeMemory::tell);
    long known;
    do {
      known = came;
      if (Workflow.getInfo().isContinueAsNewSuggested()) {
        Workflow.continueAsNew(new Remembered(thing.quiet(), Optional.empty()));
      }
      long last = known;
      Workflow.await(thing.quiet(), () -> came != last);
    } while (came != known);
  }

  private static void tell(Notice notice) {
    try {
      var _ =
          Workflow.newUntypedActivityStub(notice.forOwner().isPresent() ? TELLING_OWNER : TELLING)
              .execute(
                  ActivityNames.NOTICE,
                  NoticeTold.class,
                  new NoticeRequest(
                      Workflow.getInfo().getWorkflowId(),
                      Workflow.getInfo().getFirstExecutionRunId(),
                      Instant.ofEpochMilli(Workflow.currentTimeMillis()),
                      notice));
    } catch (ActivityFailure e) {
      Workflow.getLogger(NoticeMemory.class)
          .warn(
              "The chat message could not be sent: {} ({})",
              notice.whyText().english(),
              e.getMessage());
    }
  }

  @Override
  public void again() {
    came++;
  }
}
