package dev.tasuki.runbook.input;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.CompletedRecord;
import dev.tasuki.values.type.ListWithNulls;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Whether an action takes the inputs that a run gives it, for the worker and its fakes. */
public final class GivenInputs {
  private final Catalogue catalogue;

  public GivenInputs(Catalogue catalogue) {
    this.catalogue = catalogue;
  }

  /** Everything that the action refuses; empty if it takes them, or nobody knows it. */
  public List<Text> complaints(String action, SortedMap<String, Object> input) {
    return catalogue.find(action).map(contract -> contract.choose(input)).orElse(null)
            instanceof ContractFacts facts
        ? complaints(action, facts.schema().inputs(), input)
        : List.of();
  }

  static List<Text> complaints(
      String action, List<ContractSchema.Input> inputs, SortedMap<String, Object> given) {
    List<Text> complaints = new ArrayList<>(complaints(inputs, given));
    if (ScriptRules.applyTo(action)) {
      ScriptRules.violations(given).forEach(violation -> complaints.add(violation.message()));
    }
    return complaints;
  }

  /** Everything that is wrong with the values that are given for these inputs, by name. */
  public static List<Text> complaints(
      List<ContractSchema.Input> inputs, SortedMap<String, Object> given) {
    SortedMap<String, List<Text>> complaints = new TreeMap<>();
    for (ContractSchema.Input input : inputs) {
      Object value = given.get(input.name());
      if (value != null) {
        complaints.put(input.name(), new InputFit(input).complaints(typed(value, input.type())));
      }
    }
    return complaints.values().stream().flatMap(List::stream).toList();
  }

  /** A value as complaints quote it: short, and on one line. */
  public static String shown(Object value) {
    return InputFit.shown(value);
  }

  /**
   * A value as the type that is wanted, where nothing is lost by that; else as it is. A template
   * over an object that nobody has described may give {@code "3"} for a number, or {@code 3} for a
   * text.
   */
  public static Object typed(Object value, ValueType type) {
    return switch (type) {
      case ValueType.Text _ when value instanceof Number || value instanceof Boolean ->
          value instanceof Number && value.toString().contains("E")
              ? Values.text(value).orElseThrow()
              : value.toString();
      case ValueType.Int _ when value instanceof Double real && real == (double) real.longValue() ->
          real.longValue();
      case ValueType.Bool _
          when value instanceof String text && text.matches("True|TRUE|False|FALSE") ->
          Boolean.valueOf(text);
      case ValueType.Int _, ValueType.Real _, ValueType.Bool _, ValueType.Moment _
          when value instanceof String text ->
          TypedText.read(type, text.strip());
      case ValueType.Maybe maybe -> typed(value, maybe.of());
      case ValueType.Listing list when value instanceof List<?> items ->
          ListWithNulls.each(items, item -> typed(item, list.of()));
      case ValueType.Mapping map when value instanceof Map<?, ?> entries ->
          CompletedRecord.each(entries, item -> typed(item, map.of()));
      case ValueType.Structure structure when value instanceof Map<?, ?> fields -> {
        SortedMap<String, Object> values = new TreeMap<>();
        fields.forEach((name, item) ->
            values.put(
                name.toString(), typed(item, FilledAnswer.fieldType(structure, name.toString()))));
        // A record's field that is null is not given.
        values.values().removeIf(Objects::isNull);
        yield values;
      }
      default -> value;
    };
  }
}
