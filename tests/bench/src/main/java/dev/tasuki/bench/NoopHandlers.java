package dev.tasuki.bench;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.NextAnswer;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.journal.AttemptEntries;
import dev.tasuki.protocol.journal.Journal;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityInfo;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The one activity of both: reads what it is told, and does nothing. */
final class NoopHandlers implements DynamicActivity {
  private final Milestones milestones;

  private final Journal journal;

  NoopHandlers(Milestones milestones, Journal journal) {
    this.journal = journal;
    this.milestones = milestones;
  }

  @Override
  public Object execute(EncodedValues arguments) {
    ActivityInfo info = Activity.getExecutionContext().getInfo();
    String name = info.getActivityType();
    Map<?, ?> told = arguments.get(0, Map.class);
    if (name.equals(ActivityNames.GATE_POLICY)) {
      return new GatePolicy(List.of(List.of("@sre")), Duration.ofMinutes(30), Duration.ofHours(1));
    }
    if (ActionPhase.of(name) == ActionPhase.LOOK) {
      return new Look(new TreeMap<>(), List.of(), Fidelity.FULL);
    }
    if (String.valueOf(told.get("step")).endsWith(BenchRunbooks.name(BenchRunbooks.GATE))) {
      milestones.wentOn(Objects.requireNonNull(info.getWorkflowId()));
    }
    ActionAnswer answer = new ActionAnswer(new TreeMap<>(), true);
    // Only a change has heartbeats. It waits for the journal twice, as in a worker.
    if (!journal.equals(Journal.NONE) && info.getHeartbeatTimeout().isPositive()) {
      AttemptEntries entries = new AttemptEntries(name, arguments.get(0, ActionCall.class));
      journal.append(entries.intent(Starts.REQUESTER.name(), List.of(Starts.APPROVER.name())));
      journal.report(entries.outcome(answer)).join();
    }
    return answer.followedBy(next(told, answer));
  }

  /** The reads that follow do nothing either. */
  private static List<NextAnswer> next(Map<?, ?> call, ActionAnswer answer) {
    return call.get("next") instanceof List<?> reads
        ? reads.stream()
            .map(read -> NextAnswer.of(String.valueOf(((Map<?, ?>) read).get("step")), answer))
            .toList()
        : List.of();
  }
}
