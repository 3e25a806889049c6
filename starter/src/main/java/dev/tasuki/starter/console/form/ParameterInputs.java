package dev.tasuki.starter.console.form;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.text.ParameterText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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
      form.find(PREFIX + parameter.name())
          .ifPresent(
              text -> values.put(parameter.name(), ParameterText.read(parameter, List.of(text))));
    }
    return values;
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
    boolean picked = !choices.isEmpty() && parameter.type() != ParameterType.LIST;
    return input
        .requiredIf(parameter.required())
        .holding(String.join("\n", initial))
        .withHint(ParameterText.hint(parameter, picked, words.language()));
  }
}
