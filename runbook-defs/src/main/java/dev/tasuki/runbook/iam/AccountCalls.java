package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.catalogue.value.DottedPaths;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Wildcards;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.input.UnknownActions;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the calls that a runbook may make in one account. */
final class AccountCalls {
  private final PinnedRunbook pinned;
  private final Catalogue catalogue;
  private final Set<String> targets;
  private final List<WrittenCall> calls = new ArrayList<>();
  private final Set<String> seen = new TreeSet<>();

  private AccountCalls(PinnedRunbook pinned, Catalogue catalogue, Set<String> targets) {
    // The starter that pinned the runbook may declare other requests than this process does.
    this.catalogue = catalogue.with(HttpRequest.CONTRACT);
    this.pinned = pinned;
    this.targets = targets;
  }

  /** Those of its steps, probes, undos, guards and children. */
  static List<WrittenCall> of(
      PinnedRunbook pinned,
      Catalogue catalogue,
      Account account,
      Collection<ClusterSettings> clusters) {
    Set<String> targets = new TreeSet<>(Set.of(account.name()));
    clusters.stream()
        .filter(cluster -> cluster.account().equals(account.name()))
        .forEach(cluster -> targets.add(cluster.name()));
    AccountCalls found = new AccountCalls(pinned, catalogue, targets);
    TargetKind kind = pinned.definition().target();
    found.runbook(
        pinned.definition(),
        kind == TargetKind.CLUSTER ? targets.size() > 1 : kind != TargetKind.NONE);
    return found.calls;
  }

  /** The same in whichever account. */
  static List<WrittenCall> anywhere(PinnedRunbook pinned, Catalogue catalogue) {
    AccountCalls found = new AccountCalls(pinned, catalogue, Set.of());
    found.runbook(pinned.definition(), false);
    return found.calls;
  }

  private void runbook(RunbookDefinition runbook, boolean here) {
    if (seen.add("runbook " + runbook.id() + here)) {
      runbook.premise().forEach(use -> guard(use, here));
      visit(Outline.of(runbook).whole(), here, List.of());
    }
  }

  private void guard(GuardUse use, boolean here) {
    GuardDefinition guard = pinned.guards().get(use.guard());
    if (guard != null && seen.add("guard " + use.guard() + here)) {
      visit(Outline.of(guard).whole(), here, List.of());
    }
  }

  private void visit(PlacedStep placed, boolean around, List<GuardUse> inherited) {
    Step step = placed.step();
    boolean here =
        step.cover()
            .target()
            .map(target ->
                targets.stream().anyMatch(name -> Wildcards.fits(pattern(target.text()), name)))
            .orElse(around);
    List<GuardUse> guards =
        Stream.concat(inherited.stream(), step.cover().guards().stream()).toList();
    guards.forEach(use -> guard(use, here));
    if (step instanceof Step.Action action) {
      ContractFacts facts = add(action.action(), action.with(), here);
      action.probe().ifPresent(probe -> add(probe.action(), probe.with(), here));
      if (action.undo().isEmpty() && facts.inverse() instanceof Inverse.ByAction inverse) {
        add(inverse.action(), inverse.inputs(action.with()), here);
      }
    }
    if (step instanceof Step.Run run) {
      Optional.ofNullable(pinned.runbooks().get(run.runbook().text()))
          .ifPresent(child -> runbook(child, here));
    }
    placed.inside().forEach(inner -> visit(inner, here, guards));
  }

  private ContractFacts add(String action, SortedMap<String, Object> with, boolean here) {
    ActionContract<?, ?> contract =
        catalogue
            .find(action)
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.ACTION_UNKNOWN, UnknownActions.explained(action, catalogue)));
    ContractFacts facts = contract.facts(with);
    calls.add(new WrittenCall(facts, Json.tree(patterns(with, Map.of())), here));
    return facts;
  }

  /**
   * A tree of templates as far as it is known: a template that is one known path gets its value.
   */
  static Object patterns(Object written, Map<String, Object> known) {
    return switch (written) {
      case Map<?, ?> map -> {
        SortedMap<String, Object> fields = new TreeMap<>();
        map.forEach((name, value) -> fields.put(name.toString(), patterns(value, known)));
        yield fields;
      }
      case List<?> items -> items.stream().map(item -> patterns(item, known)).toList();
      case String text ->
          TemplateText.parse(text)
              .single()
              .flatMap(code -> DottedPaths.get(new TreeMap<>(known), code.text().strip()))
              .orElseGet(() -> pattern(text));
      default -> written;
    };
  }

  private static String pattern(String template) {
    return TemplateText.parse(template).parts().stream()
        .map(part -> part instanceof TemplateText.Literal literal ? literal.text() : "*")
        .collect(Collectors.joining());
  }
}
