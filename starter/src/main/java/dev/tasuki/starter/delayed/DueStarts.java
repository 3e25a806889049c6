package dev.tasuki.starter.delayed;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.protocol.notice.OwnerNotice;
import dev.tasuki.protocol.standing.StandingRegistry;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.client.ClientStarts;
import dev.tasuki.starter.run.LostRuns;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.RunIds;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.schedule.ScheduleNotices;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.standing.TemporalStanding;
import io.temporal.activity.Activity;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Starts the run of a delayed start, as if its requester had asked just now. Whoever writes to the
 * namespace can call this at any time, so it believes only the signed record and its own clock.
 */
@Singleton
public final class DueStarts implements DelayedStartWorkflow.Steps {
  /** After that, the time for which a change was meant may be over. */
  private static final Duration LATEST = Duration.ofMinutes(15);

  private final TasukiConfiguration configuration;
  private final Runs runs;
  private final ClientStarts starts;
  private final LostRuns lost;
  private final StandingRegistry registry;
  private final Memories memories;
  private final Audit audit;
  private final Clock clock;

  DueStarts(
      TasukiConfiguration configuration,
      Runs runs,
      ClientStarts starts,
      LostRuns lost,
      WorkflowClient client,
      Memories memories,
      Audit audit,
      Clock clock) {
    this.configuration = configuration;
    this.runs = runs;
    this.starts = starts;
    this.lost = lost;
    this.registry = new TemporalStanding(client, configuration.worker().restoredAt());
    this.memories = memories;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public DelayedStartWorkflow.End startDelayed(Signed<DelayedStartRecord> signed) {
    DelayedStartRecord order;
    try {
      order = verified(signed);
    } catch (RunbookException e) {
      audit.refused("start", "temporal", DelayedStartWorkflow.TYPE, e);
      return new DelayedStartWorkflow.End(DelayedStart.State.NOT_STARTED, e.text());
    }
    if (clock.instant().isBefore(order.at())) {
      throw StarterTasks.notYet();
    }
    StartRequest request = Json.read(order.request(), StartRequest.class);
    Optional<Text> refusal = start(order, request);
    refusal.ifPresent(why -> tell(order, request, why));
    return new DelayedStartWorkflow.End(
        refusal.isPresent() ? DelayedStart.State.NOT_STARTED : DelayedStart.State.STARTED,
        refusal.orElse(Text.EMPTY));
  }

  /** In a workflow of another id, a record would outlive its cancellation. */
  private DelayedStartRecord verified(Signed<DelayedStartRecord> signed) {
    DelayedStartRecord order = configuration.keys().verifier().verify(signed);
    String own = DelayedStartWorkflow.idOf(RunIds.hashOf(order.run()).orElseThrow());
    if (!own.equals(Activity.getExecutionContext().getInfo().getWorkflowId())) {
      throw new RunbookException(
          RunbookError.SIGNATURE_REFUSED, Text.of("start.other-run", order.run()));
    }
    return order;
  }

  /** Why there is no run; absent once there is one. A failure that may pass is thrown. */
  private Optional<Text> start(DelayedStartRecord order, StartRequest request) {
    Instant now = clock.instant();
    boolean late = now.isAfter(order.at().plus(LATEST));
    // An earlier attempt may have started it, and lost its answer.
    boolean exists = runs.presence(order.run()) != RunPresence.NONE;
    if (!exists && !lost.current(order.run()).equals(order.run())) {
      return Optional.of(Text.of("delayed.lost", order.run()));
    }
    // A cancellation may be among what Temporal has lost.
    if (!exists && registry.setBackAt().filter(order.requestedAt()::isBefore).isPresent()) {
      return Optional.of(Text.of("delayed.set-back"));
    }
    if (late) {
      return Optional.of(Text.of("delayed.missed", LATEST.toMinutes())).filter(_ -> !exists);
    }
    try {
      // Repeated for a run that exists, it adds the call-backs that may be missing.
      var _ =
          starts.start(
              new Person(
                  order.requester(), configuration.people().groupsOf(order.requester(), now)),
              request,
              Optional.of(order.key()));
      return Optional.empty();
    } catch (RunbookException e) {
      if (e.error().category().passing()) {
        throw e;
      }
      Text why = e.error() == RunbookError.RUNBOOK_CHANGED ? Text.of("delayed.changed") : e.text();
      return Optional.of(why).filter(_ -> !exists);
    }
  }

  private void tell(DelayedStartRecord order, StartRequest request, Text why) {
    Target target =
        request.target().flatMap(new TargetLookup(configuration)::find).orElseGet(Target::none);
    String time = DelayedStart.time(order.at(), configuration.zone());
    for (Optional<String> chat : ScheduleNotices.chats(configuration, target)) {
      OwnerNotice notice =
          new OwnerNotice(
              chat,
              target,
              List.of(order.requester()),
              Text.of("delayed.notice", request.runbook()),
              List.of(why, Text.of("delayed.notice.which", order.requester(), time)),
              Optional.empty());
      memories.tell(
          Notice.ofSchedule(request.runbook(), notice),
          List.of(DelayedStartWorkflow.TYPE, order.run(), chat.orElse("")));
    }
  }
}
