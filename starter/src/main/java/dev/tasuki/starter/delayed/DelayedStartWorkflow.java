package dev.tasuki.starter.delayed;

import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.values.message.Text;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Waits for the time of one delayed start. Its memo has all that lists show. */
@WorkflowInterface
public interface DelayedStartWorkflow {
  String TYPE = "tasuki-delayed-start";
  String CANCEL = "cancel";

  /** The memo's {@link DelayedStart}, as it was requested. */
  String REQUESTED = "requested";

  /** The memo's {@link End}, once there is one. */
  String END = "end";

  static String idOf(String delayedStart) {
    return TYPE + ":" + delayedStart;
  }

  record End(DelayedStart.State state, Text why) {}

  @WorkflowMethod(name = TYPE)
  End run(Signed<DelayedStartRecord> order);

  /** Has no effect once a starter has been asked for the run. */
  @SignalMethod(name = CANCEL)
  void cancel(String person);

  /** The workflow's activities, which run on the starter. */
  @ActivityInterface
  interface Steps {
    @ActivityMethod(name = "tasuki.delayed.start")
    End startDelayed(Signed<DelayedStartRecord> order);
  }

  /** Either starts or cancels, and never both. */
  final class Waiting implements DelayedStartWorkflow {
    private final Steps steps =
        Workflow.newActivityStub(Steps.class, StarterTasks.retried(Duration.ofSeconds(10)).build());
    private Optional<String> cancelledBy = Optional.empty();

    @Override
    public End run(Signed<DelayedStartRecord> order) {
      Duration left =
          Duration.between(Instant.ofEpochMilli(Workflow.currentTimeMillis()), order.body().at());
      if (left.isPositive()) {
        var _ = Workflow.await(left, () -> cancelledBy.isPresent());
      }
      End end =
          cancelledBy.isPresent()
              ? new End(
                  DelayedStart.State.CANCELLED, Text.of("delayed.cancelled-by", cancelledBy.get()))
              : steps.startDelayed(order);
      Workflow.upsertMemo(Map.of(END, end));
      return end;
    }

    @Override
    public void cancel(String person) {
      cancelledBy = cancelledBy.or(() -> Optional.of(person));
    }
  }
}
