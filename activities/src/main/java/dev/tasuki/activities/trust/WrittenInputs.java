package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks a call's inputs against the runbook definition, as far as possible without the run's
 * state: literal values must match, and no inputs may be added.
 */
final class WrittenInputs {
  private WrittenInputs() {}

  /** Returns the first input that differs from the runbook, or from a responder's override. */
  static Optional<String> firstMismatch(
      SortedMap<String, Object> with, SortedMap<String, Object> input, ChangedBy changed) {
    for (Map.Entry<String, Object> given : input.entrySet()) {
      String name = given.getKey();
      boolean good =
          changed.names(name)
              ? changed.isLatest(name, given.getValue())
              : with.containsKey(name) && fits(with.get(name), given.getValue());
      if (!good) {
        return Optional.of(name);
      }
    }
    return missing(with, input).filter(name -> !changed.names(name));
  }

  /** Also checks a script's constant inputs: not even a responder may change the code it runs. */
  static Optional<String> firstMismatch(
      Step.Action step, SortedMap<String, Object> input, ChangedBy changed) {
    if (ScriptRules.applyTo(step.action())) {
      for (ContractSchema.Input declared : ContractSchema.inputsOf(RunScript.Input.class)) {
        String name = declared.name();
        boolean asWritten =
            declared.constant()
                ? Optional.ofNullable(step.with().get(name))
                    .flatMap(WrittenInputs::literal)
                    .map(Json::write)
                    .equals(Optional.ofNullable(input.get(name)).map(Json::write))
                : !(declared.type() instanceof ValueType.Mapping)
                    || ScriptRules.sameNames(name, step.with(), input);
        if (!asWritten) {
          return Optional.of(name);
        }
      }
    }
    return firstMismatch(step.with(), input, changed);
  }

  /** Checks the inputs of a catalogue inverse against {@code with} of the step that it undoes. */
  static Optional<String> firstMismatchOfInverse(
      SortedMap<String, String> taken,
      SortedMap<String, Object> with,
      SortedMap<String, Object> input,
      ChangedBy changed) {
    for (Map.Entry<String, String> one : taken.entrySet()) {
      Object given = input.get(one.getKey());
      Object written = with.get(one.getValue());
      boolean paths = one.getKey().contains(".") || one.getValue().contains(".");
      if (given != null
          && !paths
          && !changed.everSaid(one.getValue(), given)
          && (written == null || !fits(written, given))) {
        return Optional.of(one.getKey());
      }
    }
    return Optional.empty();
  }

  private static Optional<String> missing(
      SortedMap<String, Object> with, SortedMap<String, Object> input) {
    return with.entrySet().stream()
        .filter(one -> !input.containsKey(one.getKey()) && literal(one.getValue()).isPresent())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static boolean fits(@Nullable Object written, Object given) {
    if (written instanceof Map<?, ?> entries
        && literal(entries).isEmpty()
        && entries.keySet().stream().noneMatch(key -> key.toString().contains("${"))) {
      // A template in one entry leaves the other entries as they are written.
      return given instanceof Map<?, ?> values
          && values.entrySet().stream()
              .allMatch(value -> fits(entries.get(value.getKey()), value.getValue()));
    }
    return written != null
        && literal(written).map(value -> Json.write(value).equals(Json.write(given))).orElse(true);
  }

  /** Returns the value of the tree if it contains no template expression. */
  private static Optional<Object> literal(Object tree) {
    return switch (tree) {
      case String text -> TemplateText.parse(text).literal().map(plain -> plain);
      case Map<?, ?> map -> {
        SortedMap<String, Object> values = new TreeMap<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          Optional<Object> key = literal(String.valueOf(entry.getKey()));
          Optional<Object> value = literal(entry.getValue());
          if (key.isEmpty() || value.isEmpty()) {
            yield Optional.empty();
          }
          values.put(String.valueOf(key.get()), value.get());
        }
        yield Optional.of(values);
      }
      case List<?> list -> {
        List<Object> values = new ArrayList<>();
        for (Object item : list) {
          Optional<Object> value = literal(item);
          if (value.isEmpty()) {
            yield Optional.empty();
          }
          values.add(value.get());
        }
        yield Optional.of(values);
      }
      default -> Optional.of(tree);
    };
  }
}
