package dev.tasuki.simulator;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The changes whose outcomes a run has been told are unknown. It reads the history, and never the
 * interpreter's state.
 */
final class Doubts {
  private final Map<String, RunOrder.Call> calls = new HashMap<>();

  /** By step, until when the doubt forbids other changes. */
  private final Map<String, Instant> until = new HashMap<>();

  private final Set<String> repeatable = new TreeSet<>();

  Doubts copy() {
    Doubts copy = new Doubts();
    copy.until.putAll(until);
    copy.repeatable.addAll(repeatable);
    return copy;
  }

  void learn(Event event, List<RunOrder> orders, Instant now) {
    switch (event) {
      case Event.Failed it ->
          Optional.ofNullable(calls.remove(it.id()))
              .ifPresent(call -> failed(call, it.failure(), now));
      case Event.Answered it ->
          Optional.ofNullable(calls.remove(it.id())).ifPresent(call -> answered(call, it.answer()));
      case Event.Commanded it
          when List.of(WayOn.RETRY, WayOn.SKIP, WayOn.DONE, WayOn.ABORT)
              .contains(it.command().body().wayOn()) ->
          commanded(it.command().body());
      // The generator's other forms are not named "change".
      case Event.TimerFired it
          when it.id().matches(".*change\\d+(/undo)?:form-expires:\\d+") && !orders.isEmpty() ->
          until.put(it.id().split(":", 2)[0], Instant.MAX);
      default -> {}
    }
    for (RunOrder order : orders) {
      if (order instanceof RunOrder.Call call && call.input() instanceof ActionCall) {
        calls.put(call.id(), call);
      }
    }
  }

  /** The retry of a change with a token, or of a safe one, still repeats the lost attempt. */
  private void commanded(CommandRecord command) {
    boolean repeats =
        command.wayOn() == WayOn.RETRY
            && command.fields().isEmpty()
            && repeatable.contains(command.step());
    until.computeIfPresent(command.step(), (_, _) -> repeats ? Instant.MIN : null);
  }

  /** The place of a script knows what became of a start without an answer. */
  private void failed(RunOrder.Call call, CallFailure failure, Instant now) {
    boolean unknown =
        !failure.neverStarted()
            && (failure.lost() || failure.code() == RunbookError.OUTCOME_UNKNOWN);
    if (call.kind() == CallKind.CHANGE && unknown && !call.activity().equals(RunScript.NAME)) {
      until.put(step(call), Exemptions.doubtEnds(call.activity(), now));
      if (List.of(Repeat.SAFE, Repeat.TOKEN).contains(SimulatedActions.repeat(call.activity()))) {
        repeatable.add(step(call));
      }
    }
  }

  private void answered(RunOrder.Call call, Object answer) {
    if (answer instanceof ExecutionReport.Succeeded
        && call.activity().startsWith(PreviewScript.NAME)) {
      until.remove(step(call).replaceAll("Preview$", ""));
    } else if (answer instanceof ExecutionReport.Lost
        && call.activity().startsWith(RunScript.NAME)) {
      until.put(step(call), Instant.MAX);
    } else if (answer instanceof ActionAnswer
        || answer instanceof ProbeAnswer.Happened
        || answer instanceof ProbeAnswer.DidNotHappen) {
      until.remove(step(call));
    }
  }

  /** The doubts that forbid this call. The repeat of a lost attempt is no new change. */
  Set<String> beside(RunOrder.Call call, Instant now) {
    if (call.kind() != CallKind.CHANGE || until.isEmpty() || until.containsKey(step(call))) {
      return Set.of();
    }
    return ImmutableSortedSet.copyOf(Maps.filterValues(until, now::isBefore).keySet());
  }

  private static String step(RunOrder.Call call) {
    return ((ActionCall) call.input()).step();
  }
}
