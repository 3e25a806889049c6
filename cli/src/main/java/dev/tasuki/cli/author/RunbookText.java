package dev.tasuki.cli.author;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.cli.IndentedText;
import dev.tasuki.cli.admin.NeededRights;
import dev.tasuki.cli.customise.SettingsText;
import dev.tasuki.protocol.plan.ChangeList;
import dev.tasuki.protocol.plan.PlannedChanges;
import dev.tasuki.protocol.plan.PlannedScripts;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.Values;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes a runbook so that users can decide whether it applies. */
final class RunbookText {
  private static final int LONGEST_SUMMARY = 2000;

  private final Locale language;

  private final IndentedText text;

  /**
   * How it is written.
   *
   * @param language two letters, such as {@code ja}
   */
  RunbookText(Locale language, boolean color) {
    this.language = language;
    this.text = new IndentedText(color);
  }

  /**
   * The short plan and the parameters.
   *
   * @param details whether triggers, steps and permissions follow, with their expressions
   */
  String of(CheckedRunbook runbook, boolean details) {
    RunbookDefinition definition = runbook.definition(language.getLanguage());
    text.head(definition.id() + ": " + definition.title());
    definition
        .summary()
        .ifPresent(summary -> text.line(0, TerminalText.line(summary, LONGEST_SUMMARY)));
    text.line(0, Text.of("cli.describe.target", definition.target().word()).in(language));
    if (!definition.owner().isEmpty()) {
      text.line(0, Text.of("cli.describe.owner", definition.owner()).in(language));
    }
    PinnedRunbook pinned = runbook.pin(language.getLanguage());
    List<PlannedStep> steps = PlannedSteps.of(pinned, Template::text);
    text.line(0, "");
    KnownText known = KnownText.beforeAnyStart(language).within(pinned.definition());
    ChangesText.write(ChangeList.of(PlannedChanges.of(pinned, known), steps, language), text);
    if (!definition.parameters().isEmpty()) {
      text.line(0, "");
      text.head(Text.of("cli.describe.parameters").in(language));
      definition.parameters().forEach(this::parameter);
    }
    new SettingsText(language, text).write(runbook);
    if (details) {
      triggers(definition);
      steps(definition, steps);
      scripts(ScriptCard.of(PlannedScripts.of(pinned, known), language));
      needs(runbook);
    } else {
      text.line(0, "");
      text.line(0, Text.of("cli.describe.more").in(language));
    }
    return text.toString();
  }

  private void scripts(List<ScriptCard> scripts) {
    if (!scripts.isEmpty()) {
      text.line(0, "");
      text.head(Text.of("asked.script.heading").in(language));
      scripts.forEach(script -> script.lines().forEach(line -> text.line(1, line)));
    }
  }

  private void triggers(RunbookDefinition definition) {
    if (!definition.triggers().isEmpty()) {
      text.line(0, "");
      text.head(Text.of("cli.describe.triggers").in(language));
      definition
          .triggers()
          .forEach(trigger ->
              text.line(
                  1,
                  trigger.source()
                      + ": "
                      + TerminalText.line(
                          trigger
                              .schedule()
                              .map(at -> at.cron() + " " + at.zone())
                              .orElse(trigger.when().text()))
                      + " → "
                      + trigger.start().word()));
    }
  }

  private void steps(RunbookDefinition definition, List<PlannedStep> steps) {
    text.line(0, "");
    text.head(Text.of("cli.describe.steps").in(language));
    if (!definition.premise().isEmpty()) {
      String guards =
          definition.premise().stream().map(GuardUse::guard).collect(Collectors.joining(", "));
      text.line(1, Text.of("cli.describe.premise", guards).in(language));
    }
    new StepText(language, text).write(steps, 1);
  }

  private void parameter(Parameter parameter) {
    String need =
        parameter.required()
            ? Text.of("cli.describe.required").in(language)
            : parameter
                .defaultValue()
                .map(value ->
                    Text.of("cli.describe.default", asWritten(parameter, value)).in(language))
                .orElseGet(() -> Text.of("cli.describe.optional").in(language));
    text.line(
        1,
        "%s (%s, %s)%s"
            .formatted(
                parameter.name(),
                parameter.type().word(),
                need,
                parameter.description().map(d -> ": " + TerminalText.line(d)).orElse("")));
  }

  /** Durations are kept as ISO-8601 text, and written as the language writes them. */
  private static Object asWritten(Parameter parameter, Object value) {
    return parameter.type() == ParameterType.DURATION
        ? DurationText.write(Values.duration(value))
        : value.equals("") ? "\"\"" : value;
  }

  private void needs(CheckedRunbook runbook) {
    SortedSet<String> needs = new TreeSet<>();
    for (ContractFacts call : runbook.calls()) {
      call.permissions()
          .forEach(permission ->
              needs.add(Text.ofContract(NeededRights.written(permission)).in(language)));
    }
    if (!needs.isEmpty()) {
      text.line(0, "");
      text.head(Text.of("cli.describe.needs").in(language));
      needs.forEach(need -> text.line(1, need));
    }
  }
}
