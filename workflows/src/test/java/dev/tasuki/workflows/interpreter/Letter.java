package dev.tasuki.workflows.interpreter;

import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.interpreter.protocol.Event;
import java.time.Instant;
import java.util.function.BiConsumer;

/**
 * What a person sends to a run.
 *
 * @param check whether the machine lets it in at that time
 * @param event what it then is
 */
record Letter(BiConsumer<Interpreter, Instant> check, Event event) {
  static Letter of(DecisionRecord decision) {
    return new Letter(
        (machine, now) -> machine.check(decision, now),
        new Event.Decided(Signed.unsigned(decision)));
  }

  static Letter of(CommandRecord command) {
    return new Letter(
        (machine, _) -> machine.check(command), new Event.Commanded(Signed.unsigned(command)));
  }

  static Letter of(AnswerRecord answer) {
    return new Letter(
        (machine, now) -> machine.check(answer, now),
        new Event.FormAnswered(Signed.unsigned(answer)));
  }

  static Letter of(TakeRecord take) {
    return new Letter(
        (machine, _) -> machine.check(take), new Event.LockTaken(Signed.unsigned(take)));
  }

  static Letter of(SwitchRecord order) {
    return new Letter(
        (machine, _) -> machine.check(order), new Event.Switched(Signed.unsigned(order)));
  }

  /** The code and the words with which it is refused. */
  String refusal(Interpreter machine, Instant now) {
    try {
      check.accept(machine, now);
    } catch (RunbookException e) {
      return e.error() + " " + e.getMessage();
    }
    throw new AssertionError("it was not refused");
  }
}
