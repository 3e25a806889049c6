package dev.tasuki.runbook.pinned;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A runbook as it runs.
 *
 * @param definition with all blocks copied in
 * @param guards that it, or a runbook that it runs, uses, by id
 * @param runbooks that it runs as children, and what these run, by id
 * @param actions facts of every action that it, or an inverse, may call: by name, and where
 *     constant inputs decide them also by {@link ContractFacts#key()}; see {@link PinnedActions}
 * @param settings what tasuki.yml has changed of it
 * @param variants of its children, if it or one of them has settings. A child's settings are its
 *     own and may depend on its target, which only the run knows
 */
@LeavesOutEmpty
public record PinnedRunbook(
    RunbookDefinition definition,
    SortedMap<String, GuardDefinition> guards,
    SortedMap<String, RunbookDefinition> runbooks,
    SortedMap<String, ActionFacts> actions,
    List<AppliedSetting> settings,
    List<ChildVariant> variants) {
  public PinnedRunbook {
    settings = List.copyOf(settings);
    variants = List.copyOf(variants);
    guards = Collections.unmodifiableSortedMap(new TreeMap<>(guards));
    runbooks = Collections.unmodifiableSortedMap(new TreeMap<>(runbooks));
    actions = Collections.unmodifiableSortedMap(new TreeMap<>(actions));
  }

  /** One without settings. */
  public PinnedRunbook(
      RunbookDefinition definition,
      SortedMap<String, GuardDefinition> guards,
      SortedMap<String, RunbookDefinition> runbooks,
      SortedMap<String, ActionFacts> actions) {
    this(definition, guards, runbooks, actions, List.of(), List.of());
  }

  /** A runbook that runs no other and uses no guard. */
  public PinnedRunbook(RunbookDefinition definition, SortedMap<String, ActionFacts> actions) {
    this(definition, new TreeMap<>(), new TreeMap<>(), actions);
  }

  /** A child as it runs on this target: the same closure around another definition. */
  public PinnedRunbook child(String id, Target target) {
    RunbookDefinition child = runbooks.get(id);
    if (child == null) {
      throw new IllegalStateException("no runbook is pinned as " + id);
    }
    for (SettingScope scope : SettingScope.around(child.target(), target)) {
      for (ChildVariant variant : variants) {
        if (variant.scope().equals(scope) && variant.definition().id().equals(id)) {
          SortedMap<String, GuardDefinition> own = new TreeMap<>(guards);
          own.putAll(variant.guards());
          return new PinnedRunbook(
              variant.definition(), own, runbooks, actions, variant.settings(), variants);
        }
      }
    }
    return new PinnedRunbook(child, guards, runbooks, actions, List.of(), variants);
  }

  /** Whether neither it nor a child can change anything, or ask a user to. */
  public boolean onlyReads() {
    return Stream.concat(Stream.of(definition), runbooks.values().stream())
        .flatMap(runbook -> Outline.of(runbook).placedSteps().stream())
        .map(PlacedStep::step)
        .noneMatch(step ->
            step instanceof Step.Ask
                || step.gate().isPresent()
                || (step instanceof Step.Action call
                    && (call.risk().isPresent()
                        || facts(call.action(), call.with()).risk().changes())));
  }

  /** The folders that it and its children carry. */
  public List<ScriptFolder> folders() {
    return Stream.concat(Stream.of(definition), runbooks.values().stream())
        .flatMap(runbook -> Outline.of(runbook).placedSteps().stream())
        .flatMap(placed ->
            placed.step() instanceof Step.Action call && ScriptRules.applyTo(call.action())
                ? ScriptFolder.among(call.with()).stream()
                : Stream.empty())
        .distinct()
        .toList();
  }

  /** Its own settings, then those of its children. */
  public List<AppliedSetting> allSettings() {
    return Stream.concat(
            settings.stream(), variants.stream().flatMap(child -> child.settings().stream()))
        .distinct()
        .toList();
  }

  /** The facts of an action that the checker has found in the catalogue. */
  public ActionFacts facts(String action) {
    return found(actions, action);
  }

  /**
   * The facts of a call of an action.
   *
   * @param with its inputs; all but the constant ones are ignored
   */
  public ActionFacts facts(String action, SortedMap<String, ?> with) {
    return facts(actions, action, with);
  }

  static ActionFacts facts(
      SortedMap<String, ActionFacts> actions, String action, SortedMap<String, ?> with) {
    ActionFacts general = found(actions, action);
    SortedMap<String, String> constants = new TreeMap<>();
    for (String input : general.chosenBy()) {
      Object value = with.get(input);
      if (value != null && !value.equals("")) {
        constants.put(input, ContractFacts.constant(value));
      }
    }
    return constants.isEmpty() ? general : found(actions, ContractFacts.key(action, constants));
  }

  private static ActionFacts found(SortedMap<String, ActionFacts> actions, String key) {
    ActionFacts facts = actions.get(key);
    if (facts == null) {
      throw new IllegalStateException("no facts are pinned of action " + key);
    }
    return facts;
  }

  /**
   * {@code sha256:…} over the canonical JSON; comments and formatting of the source do not change
   * it.
   */
  public String digest() {
    return Json.digest(this);
  }
}
