package dev.tasuki.starter.slack.dialog;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.InputElement.Option;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.type.ListText;
import dev.tasuki.values.type.MomentText;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Typed parameters as the fields of a form, and back. */
final class ParameterFields {
  private static final String PREFIX = "parameter:";
  private static final int LONGEST = 3_000;

  private ParameterFields() {}

  static String idOf(String parameter) {
    return PREFIX + parameter;
  }

  /**
   * The field of a parameter.
   *
   * @param onCluster whether nodes and namespaces can be loaded
   */
  static Block of(
      PersonRequest visit, Parameter parameter, Optional<Object> given, boolean onCluster) {
    if (parameter.type() == ParameterType.FILE && given.or(parameter::defaultValue).isEmpty()) {
      return Block.Context.of(visit.text("dialog.parameter.file", parameter.name()));
    }
    boolean picked = !parameter.choices().isEmpty() || parameter.type() == ParameterType.TIMESTAMP;
    return Block.Input.of(
            idOf(parameter.name()),
            parameter.name(),
            element(visit, parameter, given.or(parameter::defaultValue), onCluster))
        .withHint(
            parameter.asksForFile()
                ? visit.text("dialog.parameter.file.hint")
                : ParameterText.hint(parameter, picked, visit.language()))
        .optionalIf(!parameter.required());
  }

  /** What was filled in. */
  static SortedMap<String, Object> read(PersonRequest visit, List<Parameter> parameters) {
    SortedMap<String, Object> values = new TreeMap<>();
    for (Parameter parameter : parameters) {
      String field = idOf(parameter.name());
      List<String> given = visit.request().exact(field);
      if (visit.request().has(field)) {
        ParameterText.read(
                parameter,
                visit.request().isPicked(field) ? ListText.write(given) : String.join("", given))
            .ifPresent(value -> values.put(parameter.name(), value));
      }
    }
    return values;
  }

  /** By the check that a start goes through. */
  static Map<String, String> mistakes(
      PersonRequest visit, List<Parameter> parameters, SortedMap<String, Object> values) {
    Map<String, String> mistakes = new TreeMap<>();
    ParameterValues.check(parameters, values)
        .complaints()
        .forEach(complaint ->
            mistakes.put(idOf(complaint.parameter()), complaint.whole().in(visit.language())));
    return mistakes;
  }

  private static InputElement element(
      PersonRequest visit, Parameter parameter, Optional<Object> value, boolean onCluster) {
    List<String> initial = value.map(it -> ParameterText.texts(parameter, it)).orElse(List.of());
    boolean several = parameter.type() == ParameterType.LIST;
    List<String> choices =
        ParameterText.texts(parameter, parameter.choices()).stream().distinct().toList();
    if (!choices.isEmpty()
        && choices.size() <= InputElement.MOST_OPTIONS
        && choices.stream().allMatch(Option::fits)) {
      return InputElement.among(
          several ? "multi_static_select" : "static_select",
          choices.stream().map(Option::of).toList(),
          initial);
    }
    Optional<String> source =
        LoadedChoices.sourceOf(parameter.name(), ParameterText.itemType(parameter), onCluster);
    if (source.isPresent() && initial.stream().allMatch(Option::fits)) {
      return InputElement.loading(source.get(), several, initial);
    }
    String text = value.map(it -> ParameterText.write(parameter, it)).orElse("");
    if (text.length() > LONGEST) {
      throw Declined.usage("dialog.too-long");
    }
    boolean fits =
        text.isEmpty() || ParameterReading.of(parameter, text) instanceof ParameterReading.Good;
    // Slack refuses the whole form if a typed element begins with a value that it cannot hold.
    return switch (fits || several ? parameter.type() : ParameterType.STRING) {
      case BOOL ->
          InputElement.among(
              "radio_buttons",
              List.of(
                  Option.of(visit.text("dialog.yes"), "true"),
                  Option.of(visit.text("dialog.no"), "false")),
              List.of(text.toLowerCase(Locale.ROOT)));
      case INT, NUMBER -> number(parameter).holding(text);
      case TIMESTAMP ->
          MomentText.parse(text)
              .map(at ->
                  InputElement.of("datetimepicker").with("initial_date_time", at.getEpochSecond()))
              .orElse(InputElement.of("datetimepicker"));
      case URL -> InputElement.of("url_text_input").holding(text);
      case TEXT, LIST -> InputElement.line(text).with("multiline", true);
      case STRING,
          DURATION,
          QUANTITY,
          NAME,
          ARN,
          CIDR,
          CLUSTER,
          ACCOUNT,
          PERSON,
          GROUP,
          RUNBOOK,
          SECRET,
          FILE,
          ATTACHMENT ->
          text.contains("\n")
              ? InputElement.line(text).with("multiline", true)
              : InputElement.line(text);
    };
  }

  private static InputElement number(Parameter parameter) {
    InputElement any =
        InputElement.of("number_input")
            .with("is_decimal_allowed", parameter.type() == ParameterType.NUMBER);
    InputElement from =
        parameter
            .min()
            .map(min -> any.with("min_value", ParameterText.text(parameter, min)))
            .orElse(any);
    return parameter
        .max()
        .map(max -> from.with("max_value", ParameterText.text(parameter, max)))
        .orElse(from);
  }
}
