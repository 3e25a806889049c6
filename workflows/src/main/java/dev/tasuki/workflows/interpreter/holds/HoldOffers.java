package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.WayPreview;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Describes a held step to responders, with the commands that it takes. */
record HoldOffers(
    Run run, Attempts attempts, HeldInputs heldInputs, Closing closing, ItemCommands items) {
  private static WayPreview preview(WayOn way, Text says) {
    return new WayPreview(way.word(), says);
  }

  HeldStep of(Node node, Hold hold, boolean retriesAll) {
    boolean action = node.step instanceof Step.Action;
    Optional<Text> warned =
        new RetryPreviews(run, attempts)
            .secondEffect(node)
            .map(change -> Text.of("retry.repeats", hold.whyText(), change.path))
            .or(() -> new OlderRules(run).warning(node, hold));
    Optional<Text> why =
        closing
            .advice()
            .map(advice -> Text.of("close.held", advice, warned.orElse(hold.whyText())))
            .or(() -> warned);
    List<WayOn> ways = new ArrayList<>(hold.ways());
    if (run.memory.endsWithoutRollback()
        && run.memory.follows(RuleChange.RESULT_COMES_FROM_THE_CHANGES)) {
      ways.remove(WayOn.UNDO);
    }
    List<WayPreview> previews = new ArrayList<>();
    if (items.mayBeSkipped(node)) {
      ways.add(Math.max(ways.indexOf(WayOn.RETRY), ways.indexOf(WayOn.SKIP)) + 1, WayOn.SKIP_ITEM);
      previews.add(preview(WayOn.SKIP_ITEM, items.previewOfSkip(node)));
    }
    if (retriesAll) {
      ways.addFirst(WayOn.RETRY_FAILED);
      previews.add(preview(WayOn.RETRY_FAILED, items.previewOfRetry(node)));
    }
    if (closing.advised()) {
      ways.addFirst(WayOn.CLOSE);
    }
    return new HeldStep(
        node.path,
        hold.revision(),
        why.orElse(hold.whyText()),
        hold.code().id(),
        hold.unknown(),
        ways,
        hold.since(),
        node.step instanceof Step.Action own ? own.action() : "",
        action ? heldInputs.input(node) : new TreeMap<>(),
        hold.ways().contains(WayOn.RETRY) ? heldInputs.changeable(node, hold) : List.of(),
        heldInputs.needed(node, hold),
        HeldInputs.proofNeeded(hold),
        ways.contains(WayOn.RETRY)
            ? Optional.of(new RetryPreviews(run, attempts).of(node, hold))
            : Optional.empty(),
        previews);
  }
}
