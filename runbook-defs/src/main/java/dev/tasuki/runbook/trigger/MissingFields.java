package dev.tasuki.runbook.trigger;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says which label or annotation an alert would have to have. */
public final class MissingFields {
  private static final Pattern FIELD =
      Pattern.compile(
          "\\balert\\.(labels|annotations|object)(?:\\.(\\w+)|\\[[\"']([^\"']+)[\"']])");

  private MissingFields() {}

  /**
   * The failure of a template on an alert, in the words of who writes alerts.
   *
   * @param what is made of the template, such as {@code the target}
   */
  static RunbookException explain(
      Text what, String template, SortedMap<String, Object> alert, RunbookException failure) {
    Optional<Text> missing =
        FIELD
            .matcher(template)
            .results()
            .filter(field -> !has(alert, field))
            .map(MissingFields::needed)
            .distinct()
            .sorted(Comparator.comparing(Text::english))
            .reduce((first, next) -> Text.of("alert.missing.and", first, next));
    return missing.isEmpty()
        ? failure
        : new RunbookException(
            RunbookError.EXPRESSION_INVALID,
            Text.of("alert.missing-fields", missing.get(), what),
            failure);
  }

  /** The labels that an alert lacks for the target and the required parameters of a trigger. */
  public static List<String> labels(
      RunbookDefinition runbook, Trigger trigger, SortedMap<String, Object> alert) {
    Stream<String> required =
        runbook.parameters().stream()
            .filter(Parameter::required)
            .map(parameter -> String.valueOf(trigger.with().get(parameter.name())));
    return Stream.concat(trigger.target().map(Template::text).stream(), required)
        .flatMap(template ->
            FIELD.matcher(template.replace("alert.clusters", "alert.object.cluster")).results())
        .filter(field -> !has(alert, field) && !field.group(1).equals("annotations"))
        .map(field ->
            field.group(1).equals("object") ? AlertObject.labelOf(name(field)) : name(field))
        .distinct()
        .toList();
  }

  private static Text needed(MatchResult field) {
    return switch (field.group(1)) {
      case "annotations" -> Text.of("alert.missing.annotation", name(field));
      case "object" -> Text.of("alert.missing.label", AlertObject.labelOf(name(field)));
      default -> Text.of("alert.missing.label", name(field));
    };
  }

  private static boolean has(SortedMap<String, Object> alert, MatchResult field) {
    return alert.get(field.group(1)) instanceof Map<?, ?> fields && fields.containsKey(name(field));
  }

  private static String name(MatchResult field) {
    return field.group(2) == null ? field.group(3) : field.group(2);
  }
}
