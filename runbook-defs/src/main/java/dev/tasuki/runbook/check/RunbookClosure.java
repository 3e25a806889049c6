package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.ChildVariant;
import dev.tasuki.runbook.pinned.PinnedActions;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.pinned.SettingScope;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The guards, children and actions that a runbook needs, at any depth. */
final class RunbookClosure {
  private final CheckedRunbook root;
  private final Catalogue catalogue;
  private final Optional<String> language;
  private final RunbookDefinition definition;
  private final SortedMap<String, GuardDefinition> guards = new TreeMap<>();
  private final SortedMap<String, RunbookDefinition> runbooks = new TreeMap<>();
  private final PinnedActions actions;
  private final Deque<Open> open = new ArrayDeque<>();

  /** Steps that are still to be gone through, and the runbook whose settings hold for them. */
  private record Open(CheckedRunbook owner, Outline outline) {}

  /** {@code language}: of the texts; absent for those of the files themselves. */
  RunbookClosure(CheckedRunbook root, Catalogue catalogue, Optional<String> language) {
    this.root = root;
    this.catalogue = catalogue;
    this.language = language;
    this.actions = new PinnedActions(catalogue);
    this.definition = language.map(root::definition).orElseGet(root::definition);
    open(root, definition);
    while (!open.isEmpty()) {
      Open next = open.removeFirst();
      take(next.owner(), next.outline().whole().step());
      next.outline().placedSteps().forEach(placed -> take(next.owner(), placed.step()));
    }
  }

  PinnedRunbook pin() {
    return new PinnedRunbook(
        definition, guards, runbooks, actions.facts(), root.settings(), variants());
  }

  List<ContractFacts> calls() {
    return actions.calls();
  }

  /**
   * The variants of child runbooks. Empty if there are no settings, so that such a runbook keeps
   * its digest.
   */
  private List<ChildVariant> variants() {
    List<CheckedRunbook> children =
        runbooks.keySet().stream().flatMap(id -> root.variantsOf(id).stream()).toList();
    if (root.settings().isEmpty() && children.stream().allMatch(one -> one.settings().isEmpty())) {
      return List.of();
    }
    return children.stream()
        .map(child -> {
          RunbookClosure own = new RunbookClosure(child, catalogue, language);
          return new ChildVariant(child.scope(), own.definition, own.guards, child.settings());
        })
        .toList();
  }

  private void open(CheckedRunbook owner, RunbookDefinition runbook) {
    runbook.premise().forEach(use -> guard(owner, use.guard()));
    open.add(new Open(owner, Outline.of(runbook)));
  }

  private void take(CheckedRunbook owner, Step step) {
    step.cover().guards().forEach(use -> guard(owner, use.guard()));
    if (step instanceof Step.Action action) {
      actions.add(action.action(), action.with());
      action.probe().ifPresent(probe -> actions.add(probe.action(), probe.with()));
    }
    if (step instanceof Step.Run run) {
      child(owner, run.runbook().text());
    }
  }

  /** A guard that the root shares with a child has the root's limits here. */
  private void guard(CheckedRunbook user, String id) {
    if (!guards.containsKey(id)) {
      CheckedRunbook owner = root.usesGuard(id) ? root : user;
      owner
          .guard(id, language)
          .ifPresent(guard -> {
            guards.put(id, guard);
            open.add(new Open(owner, Outline.of(guard)));
          });
    }
  }

  /** A template names no runbook that could be pinned. */
  private void child(CheckedRunbook parent, String id) {
    if (runbooks.containsKey(id)) {
      return;
    }
    Optional<CheckedRunbook> own =
        root.variantsOf(id).stream().filter(one -> one.scope().equals(SettingScope.ALL)).findAny();
    own.map(child -> language.map(child::definition).orElseGet(child::definition))
        .or(() -> parent.child(id, language))
        .ifPresent(child -> {
          runbooks.put(id, child);
          open(own.orElse(parent), child);
        });
  }
}
