package dev.tasuki.starter.console.form;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.json.Json;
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
  /**
   * The hidden field with the values that a form began with, as JSON. A field cannot show every
   * value exactly, so one that the user has not edited stands for its value here.
   */
  public static final String GIVEN = "given";

  private static final String PREFIX = "value.";

  private ParameterInputs() {}

  public static List<Input> of(
      List<Parameter> parameters, Map<String, Object> given, PageWords words) {
    return parameters.stream()
        .map(one -> input(one, Optional.ofNullable(given.get(one.name())), words))
        .toList();
  }

  /** Reads the submitted parameters. */
  public static SortedMap<String, Object> read(List<Parameter> parameters, FormValues form) {
    SortedMap<String, Object> values = new TreeMap<>();
    Map<String, Object> given = given(form);
    for (Parameter parameter : parameters) {
      Optional<String> typed = form.exact(PREFIX + parameter.name());
      Optional.ofNullable(given.get(parameter.name()))
          .filter(value ->
              typed.equals(
                  Optional.of(ParameterText.write(parameter, value).replaceAll("\r\n?", "\n"))))
          .or(() -> read(parameter, form))
          .ifPresent(value -> values.put(parameter.name(), value));
    }
    return values;
  }

  private static Map<String, Object> given(FormValues form) {
    try {
      return Json.tree(Json.mapper().readValue(form.find(GIVEN).orElse("{}"), ObjectNode.class));
    } catch (JsonProcessingException _) {
      throw form.wrong(GIVEN);
    }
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
    return form.exact(name).flatMap(text -> ParameterText.read(parameter, text));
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
    String text =
        given
            .or(parameter::defaultValue)
            .map(value -> ParameterText.write(parameter, value))
            .orElse("");
    Input input;
    if (parameter.type() == ParameterType.LIST
        || parameter.type() == ParameterType.TEXT
        || text.contains("\n")
        || text.contains("\r")) {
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
    return (calendar ? Input.moment(name, parameter.name(), at, words) : input.holding(text))
        .requiredIf(parameter.required())
        .withHint(ParameterText.hint(parameter, calendar || !choices.isEmpty(), words.language()));
  }
}
