package dev.tasuki.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ActivityPoliciesTest {
  private static RunOrder.Call call(CallKind kind, Object input) {
    Duration brief = Duration.ofSeconds(10);
    return new RunOrder.Call(
        "drain:attempt:1", "drain", kind, input, brief, brief, brief, "drains");
  }

  private static ActionCall on(Optional<String> pool) {
    Target target =
        new Target(
            "a", "cluster", "", "", "production", "@sre", pool, Optional.empty(), Optional.empty());
    return new ActionCall(
        new TreeMap<>(),
        target,
        new RunReference("run", "first", "node-replace"),
        Mode.EXECUTE,
        "drain",
        1,
        1,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new Lineage(Optional.of("run-1"), Instant.EPOCH),
        List.of());
  }

  @Test
  void aHandlerWorksInThePoolOfItsPlace() {
    for (CallKind kind : List.of(CallKind.CHANGE, CallKind.READ, CallKind.LOOK, CallKind.PROBE)) {
      assertThat(ActivityPolicies.of(call(kind, on(Optional.of("production")))).getTaskQueue())
          .isEqualTo("tasuki-production");
      assertThat(ActivityPolicies.of(call(kind, on(Optional.empty()))).getTaskQueue())
          .isEqualTo("tasuki");
    }
  }

  @Test
  void theResetCheckOfAManualTaskNeedsNoWorkerOfThePool() {
    String activity = ActionPhase.RESET_CHECK.activityOf("people.task");
    Duration brief = Duration.ofSeconds(10);
    ActionCall input = on(Optional.of("production"));
    var check = new RunOrder.Call("1", activity, CallKind.LOOK, input, brief, brief, brief, "");

    assertThat(ActivityPolicies.of(check).getTaskQueue()).isEqualTo("tasuki");
  }

  @Test
  void aPlaceThatCannotBeCleanedUpIsGivenUp() {
    assertThat(
            ActivityPolicies.of(call(CallKind.RELEASE, on(Optional.empty())))
                .getRetryOptions()
                .getMaximumAttempts())
        .isBetween(2, 10);
  }

  @Test
  void whatTouchesNoPlaceStaysWhereTheRunsAre() {
    assertThat(ActivityPolicies.of(call(CallKind.PLACE, new TargetRequest("a"))).getTaskQueue())
        .isEqualTo("tasuki");
  }
}
