package dev.tasuki.starter.console.form;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.type.MomentText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The parameters of a runbook, or the fields of its forms, as inputs, and back. */
public final class ParameterInputs {
  private static final String PREFIX = "value.";

  private ParameterInputs() {}

  public static List<Input> of(
      List<Parameter> parameters, Map<String, Object> given, PageWords words) {
    return parameters.stream()
        .map(one -> input(one, Optional.ofNullable(given.get(one.name())), words))
        .toList();
  }

  /** Reads the submitted parameters. Empty fields are omitted so that defaults apply. */
  public static SortedMap<String, Object> read(List<Parameter> parameters, FormValues form) {
    SortedMap<String, Object> values = new TreeMap<>();
    for (Parameter parameter : parameters) {
      read(parameter, form).ifPresent(value -> values.put(parameter.name(), value));
    }
    return values;
  }

  private static Optional<Object> read(Parameter parameter, FormValues form) {
    String name = PREFIX + parameter.name();
    if (form.find(name + FormValues.SHOWN).isPresent()) {
      // Whoever has cleared every box of a default means none, and not the default.
      return Optional.of(form.ticked(name))
          .filter(ticked -> !ticked.isEmpty() || parameter.defaultValue().isPresent())
          .map(ticked -> ticked);
    }
    if (parameter.type() == ParameterType.TIMESTAMP
        && form.find(name + FormValues.ZONE).isPresent()) {
      return form.picked(name).map(Instant::toString);
    }
    return form.find(name).map(text -> ParameterText.read(parameter, List.of(text)));
  }

  /** The ticked choices come first, so that a list keeps its order. */
  private static Input ticks(Parameter parameter, List<String> ticked, PageWords words) {
    Stream<String> choices = ParameterText.texts(parameter, parameter.choices()).stream();
    return Input.ticks(
            PREFIX + parameter.name(),
            parameter.name(),
            Stream.concat(ticked.stream(), choices.filter(it -> !ticked.contains(it))).toList())
        .holding(String.join("\n", ticked))
        .requiredIf(parameter.required())
        .withHint(ParameterText.hint(parameter, true, words.language()));
  }

  private static Input input(Parameter parameter, Optional<Object> given, PageWords words) {
    String name = PREFIX + parameter.name();
    List<String> choices = ParameterText.texts(parameter, parameter.choices());
    Input input;
    if (parameter.type() == ParameterType.LIST || parameter.type() == ParameterType.TEXT) {
      input = Input.area(name, parameter.name());
    } else if (parameter.type() == ParameterType.BOOL) {
      input =
          Input.select(
              name,
              parameter.name(),
              List.of("true", "false"),
              word -> words.text("web.bool." + word));
    } else if (choices.isEmpty()) {
      input = Input.line(name, parameter.name());
    } else {
      input = Input.select(name, parameter.name(), choices, word -> word);
    }
    List<String> initial =
        given
            .or(parameter::defaultValue)
            .map(value -> ParameterText.texts(parameter, value))
            .orElse(List.of());
    if (parameter.type() == ParameterType.LIST && !choices.isEmpty()) {
      return ticks(parameter, initial, words);
    }
    Optional<Instant> at = initial.stream().findFirst().flatMap(MomentText::parse);
    boolean calendar =
        parameter.type() == ParameterType.TIMESTAMP
            && choices.isEmpty()
            && (initial.isEmpty() || at.isPresent());
    return (calendar
            ? Input.moment(name, parameter.name(), at, words)
            : input.holding(String.join("\n", initial)))
        .requiredIf(parameter.required())
        .withHint(ParameterText.hint(parameter, calendar || !choices.isEmpty(), words.language()));
  }
}
