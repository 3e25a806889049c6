package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.WatchMemory;
import java.util.Optional;

/**
 * Closes a held run that is no longer needed. Nothing is undone, because that could bring the fault
 * back. Unlike after {@code abort --leave}, the {@code finally} steps run and no outcome stays
 * unknown.
 */
final class Closing {
  private final Run run;

  Closing(Run run) {
    this.run = run;
  }

  /** Throws unless the run may be closed. It has no side effects. */
  void check() {
    if (run.memory.isEnding()) {
      throw new RunbookException(RunbookError.NOT_HELD, Text.of("close.ending"));
    }
    Optional<Text> obstacle = obstacle();
    if (obstacle.isPresent()) {
      throw new RunbookException(RunbookError.NOT_HELD, obstacle.get());
    }
  }

  private Optional<Text> obstacle() {
    return run.unsettled().map(this::waitsFor);
  }

  private Text waitsFor(Node change) {
    return Text.of(
        run.step(change).tries.unknown() ? "close.unknown" : "close.under-way", change.path);
  }

  Text carryOut(CommandRecord command) {
    run.end(
        RunState.ABORTED,
        Text.of("close.closed", command.person().name(), command.reason()),
        false);
    return Text.of("answer.left");
  }

  /** Whether {@code close} is the first option that responders are offered. */
  boolean advised() {
    return untrue().filter(WatchMemory.Untrue::faultIsGone).isPresent() && obstacle().isEmpty();
  }

  /** The advice that precedes the reason for a hold once the premise is false. */
  Optional<Text> advice() {
    return untrue()
        .map(it ->
            Text.join(
                " ",
                Text.of(it.faultIsGone() ? "close.gone" : "close.untrue", it.since(), it.whyText()),
                obstacle().orElseGet(() -> command(it))));
  }

  private Text command(WatchMemory.Untrue untrue) {
    String command = "tasuki close " + run.start.body().workflowId() + " --reason TEXT";
    return Text.of(untrue.faultIsGone() ? "close.command" : "close.command-if", command);
  }

  private Optional<WatchMemory.Untrue> untrue() {
    return run.memory.premise.watch.flatMap(watch -> watch.untrue);
  }
}
