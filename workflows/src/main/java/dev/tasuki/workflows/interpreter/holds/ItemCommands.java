package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.LoopMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The commands that skip a whole loop item, and that retry all failed items of a loop. */
record ItemCommands(Run run, Attempts attempts, Retries retries) {
  private static final int NAMED = 5;

  /** The held steps that offer to retry all failed items: the latest failure of each such loop. */
  Set<Node> offeringRetryOfAll() {
    Map<Node, List<Node>> byLoop = new LinkedHashMap<>();
    held()
        .filter(this::mayBeRetried)
        .forEach(it -> byLoop.computeIfAbsent(outermostLoop(it), _ -> new ArrayList<>()).add(it));
    Set<Node> latest = new LinkedHashSet<>();
    for (List<Node> failed : byLoop.values()) {
      if (failed.size() > 1) {
        latest.add(Collections.max(failed, Comparator.comparing(this::heldSince)));
      }
    }
    return latest;
  }

  boolean mayBeSkipped(Node node) {
    return hasFailedInAnItem(node)
        && node.items().getFirst().withInner().stream()
            .noneMatch(it -> run.step(it).tries.unknown());
  }

  /** Only after a loop's first item has begun does a path always mean the same item. */
  void checkWaiting(Node item) {
    Node loop = item.around().orElseThrow();
    String name = run.templates.nameOrPath(item);
    if (!run.memory.follows(RuleChange.ITEMS_TAKE_COMMANDS)
        || run.memory.isEnding()
        || item.aside()
        || run.step(item).over()
        || run.step(item).inside.entered()
        || run.dropped.around(item).isPresent()) {
      throw new RunbookException(RunbookError.NOT_HELD, Text.of("item.not-waiting", name));
    }
    if (!run.step(loop.children.getFirst()).inside.entered()) {
      throw new RunbookException(RunbookError.NOT_HELD, Text.of("item.loop-not-begun", name));
    }
  }

  /** The item ends when its turn comes. */
  private Text skipWaiting(Node item, CommandRecord command) {
    run.step(item).loop.drop(LoopMemory.Dropped.SKIPPED);
    run.step(item).holds.skip(command.person().name());
    run.step(item).say(skippedBy(command));
    return Text.join(
        " ", Text.of("item.skipped"), Text.of("item.nothing-ran", run.templates.nameOrPath(item)));
  }

  private static Text skippedBy(CommandRecord command) {
    return Text.of("order.skipped", command.person().name() + ": " + command.reason());
  }

  /** A retry that repeats a successful change needs a command of its own. */
  boolean mayBeRetried(Node node) {
    return hasFailedInAnItem(node) && new RetryPreviews(run, attempts).secondEffect(node).isEmpty();
  }

  private boolean hasFailedInAnItem(Node node) {
    return run.memory.follows(RuleChange.ITEMS_TAKE_COMMANDS)
        && !run.memory.isEnding()
        && !node.aside()
        && !node.items().isEmpty()
        && !run.step(node).tries.unknown()
        && run.step(node)
            .holds
            .current()
            .filter(it -> it.kind() == Hold.Kind.STEP && it.ways().contains(WayOn.RETRY))
            .isPresent();
  }

  Text previewOfSkip(Node node) {
    Node item = node.items().getFirst();
    List<Text> ran = item.withInner().stream().filter(this::hasRun).map(this::withResult).toList();
    String name = run.templates.nameOrPath(item);
    return ran.isEmpty() ? Text.of("item.nothing-ran", name) : Text.of("item.ran", name, list(ran));
  }

  Text skip(Node node, CommandRecord command) {
    if (run.step(node).holds.current().isEmpty()) {
      return skipWaiting(node, command);
    }
    Text preview = previewOfSkip(node);
    Node item = node.items().getFirst();
    run.step(item).loop.drop(LoopMemory.Dropped.SKIPPED);
    for (Node inside : item.withInner()) {
      if (hasFailedInAnItem(inside)) {
        run.step(inside).holds.skip(command.person().name());
        run.over(inside, StepState.SKIPPED, skippedBy(command));
      }
    }
    return Text.join(" ", Text.of("item.skipped"), preview);
  }

  Text previewOfRetry(Node node) {
    List<Node> failed = failedUpTo(node);
    List<Text> again =
        failed.stream()
            .filter(this::hasRun)
            .map(it -> Text.literal(run.templates.nameOrPath(it.items().getFirst())))
            .toList();
    Text repeats =
        again.isEmpty()
            ? Text.of("items.retry.nothing-ran", failed.size())
            : Text.of("items.retry.repeats", failed.size(), again.size(), list(again));
    long others = held().filter(it -> it.inside(outermostLoop(node)) && !mayBeRetried(it)).count();
    int tolerated =
        outermostLoop(node).withInner().stream()
            .filter(it -> it.step instanceof Step.Loop)
            .mapToInt(it -> run.step(it).loop.tolerated())
            .sum();
    List<Text> said = new ArrayList<>(List.of(repeats));
    if (others > 0) {
      said.add(Text.of("items.retry.others", others));
    }
    if (tolerated > 0) {
      said.add(Text.of("items.retry.tolerated", tolerated));
    }
    return said.size() == 1 ? repeats : Text.join(" ", said);
  }

  Text retry(Node node) {
    Text preview = previewOfRetry(node);
    failedUpTo(node).forEach(retries::again);
    return Text.join(" ", Text.of("items.retried"), preview);
  }

  /** Nobody can have seen a later failure together with this one as the latest. */
  private List<Node> failedUpTo(Node node) {
    Node loop = outermostLoop(node);
    return held()
        .filter(
            it -> it.inside(loop) && mayBeRetried(it) && !heldSince(it).isAfter(heldSince(node)))
        .sorted(Comparator.comparingInt(it -> it.items().getLast().part))
        .toList();
  }

  private Stream<Node> held() {
    return run.holds().keySet().stream().map(run.tree::node);
  }

  private Instant heldSince(Node node) {
    return run.step(node).holds.current().orElseThrow().since();
  }

  private static Node outermostLoop(Node node) {
    return node.items().getLast().around().orElseThrow();
  }

  private boolean hasRun(Node node) {
    return LoopItems.hasRun(run, node);
  }

  private Text withResult(Node node) {
    return Text.of(
        run.step(node).state() == StepState.DONE ? "item.step-done" : "item.step-failed",
        run.templates.shortLabel(node));
  }

  private static Text list(List<Text> names) {
    return Text.join(", ", ShortList.ofTexts(names, NAMED));
  }
}
