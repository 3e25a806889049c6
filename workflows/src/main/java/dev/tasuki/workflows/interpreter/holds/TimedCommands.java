package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.undo.TimedChanges;
import java.time.Duration;
import java.util.List;

/** Extends a timed change, or ends it before its time. */
record TimedCommands(Run run, TimedChanges timed) {
  /** Validates a command, without side effects. */
  void check(CommandRecord command) {
    TimedChange change =
        timed
            .shown()
            .filter(it -> it.path().equals(command.step()))
            .orElseThrow(() -> new RunbookException(RunbookError.NOT_HELD, Text.of("timed.none")));
    if (change.revision() != command.revision()) {
      throw new RunbookException(
          RunbookError.NOT_HELD, Text.of("timed.extended-meanwhile", change.until()));
    }
    List<String> taken = command.wayOn() == WayOn.EXTEND ? List.of(TimedChange.BY) : List.of();
    if (!taken.containsAll(command.fields().keySet())) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of("order.fields-not-taken", command.wayOn().word(), command.fields().keySet()));
    }
    if (command.wayOn() == WayOn.EXTEND) {
      var _ = extension(change, command);
    }
  }

  private static Duration extension(TimedChange change, CommandRecord command) {
    if (!change.room().isPositive()) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS, Text.of("timed.no-room", change.latest()));
    }
    if (!command.fields().containsKey(TimedChange.BY)) {
      return change.usualExtension();
    }
    String written = Run.cut(String.valueOf(command.fields().get(TimedChange.BY)), 40);
    Duration by =
        DurationText.parse(written)
            .filter(it -> it.toSeconds() > 0 && it.toNanosPart() == 0)
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.PARAMETER_INVALID,
                    DurationText.complaint(TimedChange.BY, written)));
    if (by.compareTo(change.room()) > 0) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          Text.of(
              "timed.too-long",
              DurationText.write(by),
              DurationText.write(change.room()),
              change.latest()));
    }
    return by;
  }

  Text carryOut(CommandRecord command) {
    String name = command.person().name();
    String reason = Run.cut(command.reason(), 150);
    if (command.wayOn() == WayOn.END_NOW) {
      timed.endEarly(Text.of("timed.ended-early", name, reason));
      return Text.of(run.paused() ? "timed.ends-after-pause" : "timed.ends");
    }
    timed.extend(extension(timed.shown().orElseThrow(), command));
    Text extended = Text.of("timed.extended", name, timed.shown().orElseThrow().until(), reason);
    run.note(extended);
    return extended;
  }
}
