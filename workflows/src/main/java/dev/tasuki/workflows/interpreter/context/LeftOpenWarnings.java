package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.CleanUpMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells responders what the run could not close or stop. */
public record LeftOpenWarnings(Run run) {
  /** The key of the warning that the history has lost changes. */
  public static final String FORGOTTEN = "";

  private static final int MOST_SHOWN = 3;

  /** Shows a warning until its item is closed. If it is about a change, the owners are paged. */
  public void report(String key, Node node, Text warning, CallFailure failure) {
    Text whole = Text.of("left-open.because", warning, Run.cut(failure.withCode(), 200));
    boolean first = run.memory.leftOpen.warn(key, whole);
    if (first && run.tree.changes(node) && !run.start.body().requester().confirmsAlone()) {
      page(node, warning);
    }
  }

  public void reportForgotten(Text warning) {
    run.memory.leftOpen.warn(FORGOTTEN, warning);
  }

  /** Repeats the warnings in the result of a child run, which has paged already. */
  public void inherit(String child, Text result) {
    if (run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN)) {
      result.argumentOf("left-open.all", 0).ifPresent(it -> run.memory.leftOpen.warn(child, it));
    }
  }

  /** The warning that leads the run's problems and result. Open access is listed first. */
  public Optional<Text> line() {
    if (run.memory.leftOpen.warnings().isEmpty()) {
      return Optional.empty();
    }
    List<Text> all =
        run.memory.leftOpen.warnings().entrySet().stream()
            .sorted(Comparator.comparing(it -> !isAccess(it.getKey())))
            .map(Map.Entry::getValue)
            .toList();
    return Optional.of(
        Text.of("left-open.all", Text.join(" ", ShortList.ofTexts(all, MOST_SHOWN))));
  }

  private boolean isAccess(String key) {
    CleanUpMemory item = run.memory.leftOpen.items().get(key);
    return item != null && item.open().kind() == LeftOpen.Kind.ACCESS;
  }

  /** All these pages share one key per run, so that many failing hosts page a responder once. */
  private void page(Node node, Text warning) {
    Target target = run.target(node);
    Optional<Occasion> occasion = run.start.body().occasion();
    String group =
        occasion
            .flatMap(Occasion::restrictedTo)
            .orElse(target.owner().isEmpty() ? run.runbook.definition().owner() : target.owner());
    if (group.isEmpty()) {
      // Neither the target nor the runbook has an owner. The result and the notice still warn.
      return;
    }
    Text summary =
        Text.of(
            "left-open.page",
            occasion.filter(Occasion::drill).isPresent()
                ? Text.join(" ", "TRAINING", warning)
                : warning,
            target.name(),
            run.reference.workflowId());
    run.call(
        StepTree.ROOT,
        ServiceCall.PAGE,
        "",
        new PageRequest(
            run.reference,
            run.reference.firstRunId() + ":left-open",
            List.of(group),
            Run.cut(summary, 1000)),
        "pages " + group);
  }
}
