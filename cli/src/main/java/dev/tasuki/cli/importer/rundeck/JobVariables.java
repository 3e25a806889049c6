package dev.tasuki.cli.importer.rundeck;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of a job's context variables, by their names in the environment. */
final class JobVariables {
  private static final Pattern CODE = Pattern.compile("[\"'`$;|&<>\\\\]|^~");

  private final String commands;
  private final Draft draft;
  private final JobNotes notes;
  private final Map<String, String> ofJob = new HashMap<>();
  private final Set<String> withCode = new HashSet<>();

  final Map<String, JobOption> options = new LinkedHashMap<>();

  JobVariables(Draft draft, JobNotes notes, JobFields job) {
    this.draft = draft;
    this.notes = notes;
    this.commands = job.peekAll("sequence");
    JobFields byName = job.fields("options");
    boolean named = !byName.keys().isEmpty() && byName.peek("name").isEmpty();
    if (named) {
      byName.keys().forEach(name -> declare(name, byName.fields(name)));
    } else {
      job.list("options").forEach(option -> declare(option.peek("name"), option));
    }
    for (String key : List.of("name", "group", "project", "loglevel", "uuid", "id")) {
      String value = job.peek(key.equals("id") && job.has("uuid") ? "uuid" : key);
      if (!value.isEmpty() || key.equals("group")) {
        ofJob.put(ContextReference.variable("job." + key), value);
      }
    }
    ofJob.put("RD_JOB_EXECID", DraftText.of("run.id"));
    ofJob.put("RD_JOB_USERNAME", DraftText.of("run.requester"));
    ofJob.put("RD_JOB_USER_NAME", DraftText.of("run.requester"));
  }

  private void declare(String name, JobFields option) {
    String variable = ContextReference.variable("option." + name);
    if (!name.isBlank() && !options.containsKey(variable)) {
      option.skip("name");
      JobOption.declare(name, option, isCalculatedWith(name, variable), draft, notes)
          .ifPresentOrElse(
              one -> options.put(variable, one),
              () -> ofJob.put(variable, DraftScript.secret(name)));
      if (CODE.matcher(option.peek("value") + option.peekAll("values")).find()) {
        withCode.add(variable);
      }
    }
  }

  /** Whether the option stands in shell arithmetic, where Bash would run a text as code. */
  private boolean isCalculatedWith(String name, String variable) {
    String uses = "(?:option\\.%s[@}]|%s\\b)".formatted(Pattern.quote(name), variable);
    return Pattern.compile("(?<!\\w)\\(\\([^()'\\n]*" + uses).matcher(commands).find();
  }

  /**
   * The text that stands for a variable. One that only Rundeck could know becomes a required
   * parameter, so that no script runs with an empty value in its place.
   */
  String value(String variable, StepScope scope) {
    Optional<String> known =
        Optional.ofNullable(options.get(variable))
            .map(JobOption::value)
            .or(() -> Optional.ofNullable(ofJob.get(variable)))
            .or(() -> scope.value(variable));
    if (known.isPresent()) {
      return known.get();
    }
    if (variable.startsWith("RD_OPTION_")) {
      notes.decide(draft.text("rundeck.todo.noOption", variable));
      return "";
    }
    String name = variable.substring("RD_".length()).toLowerCase(Locale.ROOT);
    if (DraftText.namesSecret(name)) {
      return DraftScript.secret(name);
    }
    String parameter =
        draft
            .parameters()
            .declareAlways(variable, name, map("type", "string", "description", variable));
    notes.decide(
        scope.onHost() && variable.startsWith("RD_NODE_")
            ? draft.text("rundeck.todo.attribute", variable, parameter)
            : draft.text("rundeck.todo.variable", variable, parameter));
    return DraftText.of("params." + parameter);
  }

  /** A text with an expression for each {@code ${context.key}}. Empty if it has a secret. */
  Optional<String> filled(String text, StepScope scope) {
    boolean secret =
        ContextReference.all(text).stream().anyMatch(one -> isSecret(value(one, scope)));
    if (secret) {
      return Optional.empty();
    }
    return Optional.of(
        ContextReference.IN_COMMAND
            .matcher(text)
            .replaceAll(one ->
                Matcher.quoteReplacement(value(ContextReference.variable(one.group(1)), scope))));
  }

  private static boolean isSecret(String value) {
    return DraftText.whole(value).filter(one -> one.startsWith("secret:")).isPresent();
  }

  /** Whether the default or a listed value of an option has quotes or other syntax of the shell. */
  boolean holdsCode(String variable) {
    JobOption option = options.get(variable);
    return option != null && !option.isSecret() && withCode.contains(variable);
  }

  boolean mayBeEmpty(String variable) {
    JobOption option = options.get(variable);
    return option == null ? variable.startsWith("RD_OPTION_") : option.mayBeEmpty();
  }
}
