package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.safety.CheckedCommands;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * {@code until} only on reads, ids on what users decide about, {@code continue} only after mild
 * steps.
 */
final class KeysFitStep implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.written()) {
      needsId(subject, node);
      whileUnwinding(subject, node);
      switch (node.step()) {
        case Step.Action action -> action(subject, action);
        case Step.Assert assertion -> assertion(subject, assertion);
        case Step.Loop loop -> loop(subject, node, loop);
        case Step.Leaf _, Step.Composite _, Step.Block _ -> {}
      }
    }
  }

  private static void needsId(Subject subject, PlacedStep node) {
    Optional<Text> what = Optional.of(whatNeedsId(subject, node.step()));
    what.filter(text -> !text.isEmpty() && !node.step().head().named() && !node.unwinding())
        .ifPresent(text ->
            subject.error(
                RunbookError.KEY_MISSING,
                subject.sources().place(node.step()),
                Text.of("id.missing", text),
                Text.of("id.missing.hint")));
  }

  private static Text whatNeedsId(Subject subject, Step step) {
    if (subject.changes(step)) {
      return Text.of("id.changes");
    }
    if (step.gate().isPresent()) {
      return Text.of("id.gate");
    }
    return switch (step) {
      case Step.Run _, Step.Block _ -> Text.of("id.file");
      case Step.Ask _ -> Text.of("id.asks");
      case Step.Loop _ -> Text.of("id.loop");
      case Step.Leaf _, Step.Composite _ -> Text.EMPTY;
    };
  }

  private static void whileUnwinding(Subject subject, PlacedStep node) {
    if (!node.unwinding()) {
      return;
    }
    if (node.step().gate().isPresent()) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().keyPlace(node.step(), "gate"),
          Text.of("gate.in-undo"),
          Text.of("hint.remove-it"));
    }
    if (node.step() instanceof Step.Finish) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().keyPlace(node.step(), "finish"),
          Text.of("finish.in-undo"),
          Text.of("hint.remove-it"));
    }
  }

  private static void action(Subject subject, Step.Action action) {
    boolean changes = subject.changes(action);
    if (action.until().isPresent() && changes) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().keyPlace(action, "until"),
          Text.of("until.changes", action.action()),
          CheckedCommands.runsCommand(action)
              ? Text.of("script-step.poll.hint")
              : Text.of("until.changes.hint"));
    }
    if (subject.risks(action, Risk.DISRUPTIVE) && action.head().onFailure() == OnFailure.CONTINUE) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().keyPlace(action, "on-failure"),
          Text.of(
              "failure.may-not-continue",
              action.name(),
              subject.risk(action).map(Risk::word).orElse("")),
          Text.of("failure.may-not-continue.hint"));
    }
    action.probe().ifPresent(probe -> probe(subject, action, probe, changes));
  }

  private static void probe(Subject subject, Step.Action action, Probe probe, boolean changes) {
    if (!changes && subject.facts(action).isPresent()) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().keyPlace(action, "probe"),
          Text.of("probe.of-read", action.action()),
          Text.of("probe.of-read.hint"));
    }
    boolean reads =
        subject
            .program()
            .facts(probe.action(), probe.with())
            .filter(facts -> facts.risk().changes())
            .isEmpty();
    if (!reads) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().place(action, "probe", "action"),
          Text.of("probe.changes", probe.action()),
          Text.of("probe.changes.hint", "kubernetes.get"));
    }
  }

  private static void assertion(Subject subject, Step.Assert assertion) {
    if (assertion.head().onFailure() == OnFailure.CONTINUE) {
      subject.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          subject.sources().place(assertion, "on-failure"),
          Text.of("assert.continues"),
          Text.of("assert.continues.hint"));
    }
  }

  private static void loop(Subject subject, PlacedStep node, Step.Loop loop) {
    boolean shadows =
        Outline.loops(node).stream()
            .anyMatch(around -> around.step() instanceof Step.Loop o && o.as().equals(loop.as()));
    if (shadows) {
      subject.error(
          RunbookError.NAME_REPEATED,
          subject.sources().place(loop, "foreach", "as"),
          Text.of("loop.item-hidden", loop.as()),
          Text.of("name.choose-another"));
    }
    if (loop.tolerate().isPresent() && node.unwinding()) {
      subject.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          subject.sources().place(loop, "foreach", "tolerate"),
          Text.of("loop.tolerates-in-cleanup"),
          Text.of("loop.tolerates-in-cleanup.hint"));
    }
    if (loop.atMost() > loop.max()) {
      subject.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          subject.sources().place(loop, "foreach", "at-most"),
          Text.of("loop.at-most-above-max", loop.atMost(), loop.max()),
          Text.of("loop.at-most-above-max.hint"));
    }
  }
}
