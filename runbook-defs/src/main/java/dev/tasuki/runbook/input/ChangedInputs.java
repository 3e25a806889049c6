package dev.tasuki.runbook.input;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Choice;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Validates replacement inputs for a retried step against the action's schema and bounds. Constant
 * inputs cannot change, because the step's risk, repeat class and gate depend on them.
 */
public final class ChangedInputs {
  private final Catalogue catalogue;

  public ChangedInputs(Catalogue catalogue) {
    this.catalogue = catalogue;
  }

  /**
   * The same with text as values of the inputs' types; what is unknown stays as it is.
   *
   * @param input with which the step ran or would run, its constant inputs at least
   */
  public SortedMap<String, Object> typed(
      String action, SortedMap<String, Object> input, SortedMap<String, Object> changes) {
    SortedMap<String, Object> typed = new TreeMap<>(changes);
    facts(action, input)
        .ifPresent(facts ->
            typed.replaceAll((name, value) ->
                facts
                    .schema()
                    .input(name)
                    .map(known -> TypedText.read(known.type(), value))
                    .orElse(value)));
    return typed;
  }

  private Optional<ContractFacts> facts(String action, SortedMap<String, Object> input) {
    return catalogue
        .find(action)
        .flatMap(contract ->
            contract.choose(input) instanceof ContractFacts facts
                ? Optional.of(facts)
                : Optional.empty());
  }

  /** Everything that is wrong with the changes; empty if nothing is. */
  public List<Text> complaints(
      String action, SortedMap<String, Object> input, SortedMap<String, Object> changes) {
    Optional<ActionContract<?, ?>> contract = catalogue.find(action);
    if (contract.isEmpty()) {
      return List.of(Text.of("retry.unknown-action", action));
    }
    return switch (contract.get().choose(input)) {
      case ContractFacts facts ->
          complaints(action, facts.schema().inputs(), facts.constants().keySet(), input, changes);
      case Choice.Missing missing -> List.of(missing.text());
      case Choice.Unknown unknown -> List.of(unknown.text());
    };
  }

  /** The same for workflow code, which knows only pinned contracts and those of its own release. */
  public static List<Text> complaintsInRun(
      ActionFacts facts, SortedMap<String, Object> input, SortedMap<String, Object> changes) {
    return facts
        .declared()
        .map(pinned -> complaints(facts.name(), pinned.inputs(), Set.of(), input, changes))
        .orElseGet(() ->
            new ChangedInputs(StandardCatalogue.get()).complaints(facts.name(), input, changes));
  }

  private static List<Text> complaints(
      String action,
      List<ContractSchema.Input> inputs,
      Set<String> constants,
      SortedMap<String, Object> before,
      SortedMap<String, Object> changes) {
    List<Text> complaints = new ArrayList<>();
    List<String> names = inputs.stream().map(ContractSchema.Input::name).toList();
    changes.forEach((name, value) -> {
      Optional<ContractSchema.Input> input =
          inputs.stream().filter(one -> one.name().equals(name)).findFirst();
      if (input.isEmpty()) {
        complaints.add(
            Text.of("retry.unknown-input", action, InputFit.shown(name))
                .then(NearestName.hint(name, names, Text.of("known.inputs"))));
      } else if (input.get().constant() || constants.contains(name)) {
        complaints.add(Text.of("retry.constant-input", name));
      } else if (ScriptRules.applyTo(action)
          && before.get(name) instanceof Map
          && !ScriptRules.sameNames(name, before, changes)) {
        complaints.add(Text.of("script-step.retry.names", name));
      } else {
        complaints.addAll(new InputFit(input.get()).complaints(value));
      }
    });
    return complaints;
  }
}
