package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.NextAnswer;
import dev.tasuki.protocol.activity.NextRead;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Answers that came with an earlier read, before their steps asked. One counts only for exactly the
 * call that it answers, and only in the workflow task that it came in. So a run that was paused or
 * held between two reads makes the second one anew.
 */
final class EarlyAnswers {

  /** Characters of a call with its next reads. So it stays far below {@code ClaimCheck}'s limit. */
  private static final int LONGEST_CALL = 16_000;

  private final SortedMap<String, Early> byStep = new TreeMap<>();
  private long task;

  private record Early(String action, ActionCall call, NextAnswer result) {}

  /** What is sent for a call: without its next reads if they make it large. */
  static Object input(RunOrder.Call call) {
    return call.input() instanceof ActionCall action
            && !action.next().isEmpty()
            && Json.write(action).length() > LONGEST_CALL
        ? action.followedBy(List.of())
        : call.input();
  }

  /**
   * Keeps what came with the answer of a call.
   *
   * @param task tells this workflow task from the others
   */
  void keep(RunOrder.Call call, Object answer, long task) {
    forgetBefore(task);
    if (call.input() instanceof ActionCall first && answer instanceof ActionAnswer all) {
      for (int i = 0; i < Math.min(first.next().size(), all.next().size()); i++) {
        NextRead read = first.next().get(i);
        NextAnswer result = all.next().get(i);
        if (result.step().equals(read.step())) {
          byStep.put(read.step(), new Early(read.action(), first.of(read), result));
        }
      }
    }
  }

  /** How a call ends, if that is known already; each answer is given once. */
  Optional<Event> take(RunOrder.Call call, long task) {
    forgetBefore(task);
    if (call.kind() != CallKind.READ || !(call.input() instanceof ActionCall asked)) {
      return Optional.empty();
    }
    return Optional.ofNullable(byStep.remove(asked.step()))
        .filter(early -> early.action().equals(call.activity()))
        .filter(early -> early.call().equals(asked.followedBy(List.of())))
        .flatMap(early -> event(call.id(), early.result()));
  }

  private static Optional<Event> event(String id, NextAnswer result) {
    return result
        .answer()
        .<Event>map(answer -> new Event.Answered(id, answer))
        .or(() -> result.failure().map(why -> new Event.Failed(id, Failures.of(why))));
  }

  private void forgetBefore(long now) {
    if (task != now) {
      byStep.clear();
      task = now;
    }
  }
}
