package dev.tasuki.cli.importer.rundeck;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An option of a job, as a parameter or as a secret of the runner.
 *
 * @param parameter its name in the draft; empty for a secret
 * @param value the text that stands for what a script gets
 * @param delimiter between its values; empty if it has only one
 */
record JobOption(String parameter, String value, String delimiter, boolean mayBeEmpty) {
  static List<String> split(String values, String delimiter) {
    return Stream.of(values.split(Pattern.quote(delimiter.isEmpty() ? "," : delimiter), -1))
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .toList();
  }

  /** Empty for a password that Rundeck logs in with. Only a script that names it gets it. */
  static Optional<JobOption> declare(
      String name, JobFields option, boolean isNumber, Draft draft, JobNotes notes) {
    option.skip("sortIndex", "valuesListDelimiter", "sortValues");
    option.skipIf("hidden", "false");
    option.skipIf("type", "text");
    boolean secure = option.flag("secure");
    boolean exposed = option.flag("valueExposed");
    String preset = option.peek("value");
    if (!secure && !DraftText.namesSecret(name) && DraftText.masked(preset).equals(preset)) {
      return Optional.of(parameter(name, option, isNumber, draft));
    }
    option.skip("description", "label", "required", "value");
    String stored = option.text("storagePath");
    if (secure && !exposed) {
      notes.decide(draft.text("rundeck.todo.login", name));
      return Optional.empty();
    }
    notes.decide(
        stored.isEmpty()
            ? draft.text("rundeck.todo.secure", name)
            : draft.text("rundeck.todo.stored", name, stored));
    return Optional.of(new JobOption("", DraftScript.secret(name), "", false));
  }

  private static JobOption parameter(String name, JobFields option, boolean isNumber, Draft draft) {
    boolean several = option.flag("multivalued");
    String delimiter = option.text("delimiter").isEmpty() ? "," : option.text("delimiter");
    List<String> values = option.texts("values").stream().distinct().toList();
    boolean enforced = !values.isEmpty() && option.flag("enforced");
    option.skipIf("enforced", "false");
    Map<String, Object> definition =
        several ? map("type", "list", "of", "string") : map("type", "string");
    definition.putAll(
        map("description", description(option, enforced ? List.of() : values, draft)));
    if (enforced) {
      definition.put("choices", values);
    }
    String regex = option.text("regex");
    definition.putAll(
        map("pattern", regex.isEmpty() && isNumber && !enforced ? "-?[0-9]+" : regex));
    boolean all = option.flag("multivalueAllSelected") && several;
    String preset = option.text("value");
    boolean mayBeEmpty = !option.flag("required");
    if (!mayBeEmpty && (several || !enforced)) {
      definition.put("min", 1);
    }
    String fallback = "";
    if (!preset.isEmpty()) {
      definition.put("default", several ? split(preset, delimiter) : preset);
    } else if (all && !values.isEmpty()) {
      definition.put("default", values);
    } else if (mayBeEmpty && several) {
      definition.put("default", List.of());
    } else if (mayBeEmpty && (enforced || definition.containsKey("pattern"))) {
      definition.put("optional", true);
      fallback = ".orValue('')";
    } else if (mayBeEmpty) {
      definition.put("default", "");
    }
    String parameter = draft.parameters().declareAlways("option." + name, name, definition);
    String joined = several ? ".join(" + DraftText.expression(delimiter) + ")" : fallback;
    return new JobOption(
        parameter,
        DraftText.of("params." + parameter + joined),
        several ? delimiter : "",
        mayBeEmpty);
  }

  private static String description(JobFields option, List<String> suggested, Draft draft) {
    option.flag("isDate");
    String format = option.text("dateFormat");
    List<String> parts =
        Stream.of(
                option.text("label"),
                option.text("description"),
                format.isBlank() ? "" : draft.text("rundeck.option.format", format),
                suggested.isEmpty()
                    ? ""
                    : draft.text("rundeck.option.suggested", String.join(", ", suggested)))
            .filter(part -> !part.isBlank())
            .toList();
    return DraftText.shown(String.join(" - ", parts), 500);
  }

  boolean isSecret() {
    return parameter.isEmpty();
  }
}
