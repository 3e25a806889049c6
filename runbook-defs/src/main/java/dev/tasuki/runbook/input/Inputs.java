package dev.tasuki.runbook.input;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decodes action inputs, rejecting unknown, missing and out-of-range values. The checker covers
 * most of this, but template results are known only at run time.
 */
public final class Inputs {
  /** A list can have thousands of wrong items, and the failure stands in the history. */
  private static final int MOST_COMPLAINTS = 10;

  private static final Map<String, Optional<Object>> PRESETS = new ConcurrentHashMap<>();

  private Inputs() {}

  /**
   * The input record, with presets for what was left out.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  public static <I extends Record> I decode(
      ActionContract<I, ?> contract, SortedMap<String, Object> given) {
    String action = contract.name();
    // Constants that this release does not list are left to the handler: another one checked the
    // run.
    List<Input> inputs =
        contract.choose(given) instanceof ContractFacts facts
            ? facts.schema().inputs()
            : ContractSchema.inputsOf(contract.input());
    SortedMap<String, Object> rest = new TreeMap<>(given);
    SortedMap<String, Object> complete = new TreeMap<>();
    for (Input input : inputs) {
      Optional<Object> value =
          Optional.ofNullable(rest.remove(input.name())).or(() -> preset(input));
      if (value.isPresent()) {
        complete.put(input.name(), typed(action, input, value.get()));
      } else if (input.required()) {
        throw invalid(action, Text.of("input.missing", input.name()));
      }
    }
    if (!rest.isEmpty()) {
      throw invalid(action, Text.of("input.unknown", rest.firstKey()));
    }
    List<Text> complaints = GivenInputs.complaints(action, inputs, given);
    if (!complaints.isEmpty()) {
      throw invalid(action, Text.sentences(ShortList.ofTexts(complaints, MOST_COMPLAINTS)));
    }
    try {
      return Json.convert(
          DeclaredAction.of(contract)
              .map(declared -> declared.completedInput(complete))
              .orElse(complete),
          contract.input());
    } catch (IllegalArgumentException e) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("input.wrong-type", action), e);
    }
  }

  /** Presets are written as in a runbook, so that lists and maps are YAML. */
  private static Optional<Object> preset(Input input) {
    if (input.type() instanceof ValueType.Listing
        || input.type() instanceof ValueType.Mapping
        || input.type() instanceof ValueType.Structure) {
      return input
          .preset()
          .flatMap(preset ->
              PRESETS.computeIfAbsent(
                  preset,
                  text ->
                      YamlReader.read(new SourceText(input.name(), text), new Problems())
                          .map(YamlNode::toJson)));
    }
    return input.preset().map(Object.class::cast);
  }

  private static Object typed(String action, Input input, Object value) {
    if (!(input.type() instanceof ValueType.Span)) {
      return GivenInputs.typed(value, input.type());
    }
    String what = "input " + input.name();
    return DurationText.parse(value.toString())
        .orElseThrow(() -> invalid(action, DurationText.complaint(what, GivenInputs.shown(value))))
        .toString();
  }

  private static RunbookException invalid(String action, Text complaint) {
    return new RunbookException(
        RunbookError.INPUT_INVALID, Text.of("test.cannot-be-called", action, complaint));
  }
}
