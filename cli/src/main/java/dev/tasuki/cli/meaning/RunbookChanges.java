package dev.tasuki.cli.meaning;

import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.format.Differences;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.HighestRisk;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares two versions of a runbook as it runs on one target, with its children and guards. */
record RunbookChanges(Target target, Findings findings) {
  private static final String TRANSLATION = "ja";

  void compare(CheckedRunbook old, CheckedRunbook now) {
    PinnedRunbook before = old.pin();
    PinnedRunbook after = now.pin();
    if (HighestRisk.of(after).compareTo(HighestRisk.of(before)) > 0) {
      findings.add(
          ChangeKind.RISK,
          "",
          Text.of(
              "meaning.risk.runbook", HighestRisk.of(before).word(), HighestRisk.of(after).word()));
    }
    new ParameterChanges("", findings).compareLimits(old.limits(), now.limits());
    compareDefinitions("", Optional.of(before), after);
    compareChildren(Optional.of(before), after);
    compareContracts(before, after);
    List<String> differences = DiffLines.ofTrees(tree(before), tree(after));
    if (findings.changes().isEmpty() && !differences.isEmpty()) {
      findings.add(ChangeKind.CHANGED, "", Text.of("meaning.changed"), differences);
    }
    compareTranslations(old, now);
  }

  /** Lists what a new runbook does. */
  void added(CheckedRunbook now) {
    compareDefinitions("", Optional.empty(), now.pin());
    compareChildren(Optional.empty(), now.pin());
  }

  private void compareChildren(Optional<PinnedRunbook> before, PinnedRunbook after) {
    for (String id : after.runbooks().keySet()) {
      Optional<PinnedRunbook> old =
          before.filter(it -> it.runbooks().containsKey(id)).map(it -> it.child(id, target));
      compareDefinitions(id, old, after.child(id, target));
    }
    after.guards().forEach((id, guard) -> compareGuard(before, after, guard));
  }

  private void compareDefinitions(
      String path, Optional<PinnedRunbook> before, PinnedRunbook after) {
    Body now = Body.of(path, false, Outline.of(after.definition()), after);
    Body old =
        before
            .map(it -> Body.of(path, false, Outline.of(it.definition()), it))
            .orElse(now.emptied());
    new StepChanges(old, now, findings).compare();
    before.ifPresent(
        it -> new DefinitionChanges(path, findings).compare(it.definition(), after.definition()));
  }

  private void compareGuard(
      Optional<PinnedRunbook> before, PinnedRunbook after, GuardDefinition guard) {
    Optional<GuardDefinition> earlier = before.map(it -> it.guards().get(guard.id()));
    Body now = Body.of(guard.id(), true, Outline.of(guard), after);
    Body old =
        earlier
            .map(it -> Body.of(guard.id(), true, Outline.of(it), before.orElseThrow()))
            .orElse(now.emptied());
    new StepChanges(old, now, findings).compare();
    earlier.ifPresent(it -> new DefinitionChanges(guard.id(), findings).remainder(it, guard));
  }

  /** Plug-ins, workflows and declared requests can change while the runbook stays the same. */
  private void compareContracts(PinnedRunbook before, PinnedRunbook after) {
    after
        .actions()
        .forEach((name, facts) -> {
          ActionFacts old = before.actions().getOrDefault(name, facts);
          if (!old.equals(facts)) {
            List<String> lines = DiffLines.ofTrees(Json.tree(old), Json.tree(facts));
            if (!lines.isEmpty()) {
              findings.add(
                  facts.risk().changes() ? ChangeKind.STEP : ChangeKind.CHANGED,
                  "",
                  Text.of("meaning.action.changed", name),
                  lines);
            }
          }
        });
  }

  /** An approver who reads Japanese decides on that text alone. */
  private void compareTranslations(CheckedRunbook old, CheckedRunbook now) {
    Set<String> known =
        Differences.betweenTrees(tree(old.pin()), tree(now.pin())).stream()
            .map(Differences.Difference::path)
            .collect(Collectors.toSet());
    List<String> lines =
        Differences.betweenTrees(tree(old.pin(TRANSLATION)), tree(now.pin(TRANSLATION))).stream()
            .filter(one -> !known.contains(one.path()))
            .map(Differences.Difference::text)
            .toList();
    if (!lines.isEmpty()) {
      findings.add(ChangeKind.CHANGED, "", Text.of("meaning.translation.changed"), lines);
    }
  }

  /** All that a run would pin. The settings only describe what is in the definitions anyway. */
  private Map<String, Object> tree(PinnedRunbook pinned) {
    Map<String, Object> tree = Trees.whole(pinned.definition());
    tree.put("actions", Json.tree(pinned.actions()));
    pinned.guards().forEach((id, guard) -> tree.put("guard " + id, Trees.whole(guard)));
    for (String id : pinned.runbooks().keySet()) {
      PinnedRunbook child = pinned.child(id, target);
      Map<String, Object> inner = Trees.whole(child.definition());
      inner.remove("triggers");
      child
          .guards()
          .forEach((name, guard) -> {
            if (!guard.equals(pinned.guards().get(name))) {
              inner.put("guard " + name, Trees.whole(guard));
            }
          });
      tree.put("run " + id, inner);
    }
    return tree;
  }
}
