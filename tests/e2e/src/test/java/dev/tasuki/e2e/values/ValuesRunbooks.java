package dev.tasuki.e2e.values;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the runbooks that carry the values of each entrance to every exit. */
final class ValuesRunbooks {
  /** Its parameters are the values. */
  static final String OF_PARAMETERS = "pass-on";

  /** It reads the values. */
  static final String OF_ANSWERS = "read-on";

  /** The key of the parameters in {@code vars.all}. */
  static final String PARAMETERS = "parameters";

  /** The fields that a script gets as variables of their own. */
  static final List<String> SCALARS =
      List.of(
          "text0", "text1", "text2", "line", "blank", "whole0", "real0", "real1", "real2", "real3");

  private ValuesRunbooks() {}

  static void write(Path folder, LocalTime due) throws IOException {
    ObjectNode scheduled = given(Entrance.SCHEDULE);
    List<String> names = scheduled.propertyStream().map(Map.Entry::getKey).toList();
    String triggers =
        """
        [{ source: schedule, target: prod-a, cron: "%d %d * * *", zone: UTC, start: execute, with: %s },
          { source: any, when: alert.name == "pass", target: prod-a, start: execute, with: %s }]\
        """
            .formatted(
                due.getMinute(),
                due.getHour(),
                scheduled.toString().replace("${", "$${"),
                each(names, "%1$s: '${alert.detail.%1$s}'"));
    String all =
        each(
            names.stream().filter(name -> !name.equals("tag")).toList(),
            "\"%1$s\": dyn(params.%1$s)");
    Map<String, String> ofParameters =
        Map.of(
            "RUNBOOK", OF_PARAMETERS,
            "PARAMETERS", GivenValues.DECLARED,
            "TRIGGERS", triggers,
            "READS", "  - { id: given, set: { all: '{\"%s\": %s}' } }".formatted(PARAMETERS, all),
            "PASSED", each(names, "%1$s: '${params.%1$s}'"),
            "VARIABLES", variables(List.of(PARAMETERS)),
            "ROWS", rows(List.of(PARAMETERS)));
    List<String> answers = Entrance.ANSWERS.stream().map(Entrance::tag).toList();
    Map<String, String> ofAnswers =
        Map.of(
            "RUNBOOK",
            OF_ANSWERS,
            "PARAMETERS",
            "{ tag: { type: name } }",
            "TRIGGERS",
            "[]",
            "READS",
            resource("answers"),
            "PASSED",
            "{ tag: '${params.tag}' }",
            "VARIABLES",
            variables(answers),
            "ROWS",
            rows(answers));
    for (String suffix : List.of("", "-back")) {
      write(folder, OF_PARAMETERS + suffix, OF_PARAMETERS + suffix, ofParameters);
      write(folder, OF_PARAMETERS + suffix, OF_ANSWERS + suffix, ofAnswers);
    }
    for (String id : List.of("pass-to-child", "evict", "compute")) {
      write(folder, id, id, ofParameters);
    }
  }

  /** The parameters that an entrance is given. */
  static ObjectNode given(Entrance entrance) {
    return new GivenValues(entrance).parameters().put("tag", entrance.tag());
  }

  private static void write(Path folder, String template, String id, Map<String, String> words)
      throws IOException {
    Files.writeString(
        folder.resolve(id + ".yaml"),
        Pattern.compile(String.join("|", words.keySet()))
            .matcher(resource(template))
            .replaceAll(word -> Matcher.quoteReplacement(words.get(word.group()))));
  }

  private static String resource(String name) {
    return ResourceText.of(ValuesRunbooks.class, name + ".yaml");
  }

  private static String each(List<String> names, String entry) {
    return names.stream().map(entry::formatted).collect(Collectors.joining(", ", "{ ", " }"));
  }

  private static String rows(List<String> sources) {
    return sources.stream()
        .map("vars.all.%s"::formatted)
        .collect(Collectors.joining(", ", "'[", "]'"));
  }

  private static String variables(List<String> sources) {
    Map<String, String> variables = new TreeMap<>(Map.of("ALL", "${toJson(vars.all)}"));
    for (String source : sources) {
      SCALARS.forEach(field ->
          variables.put(variable(source, field), "${vars.all.%s.%s}".formatted(source, field)));
    }
    variables.put("NAMES", String.join(" ", variables.keySet()));
    variables.put("KEY", "${uuid(run.id)}");
    return Json.write(variables);
  }

  static String variable(String source, String field) {
    return ("V_" + source + "_" + field).toUpperCase(Locale.ROOT);
  }
}
