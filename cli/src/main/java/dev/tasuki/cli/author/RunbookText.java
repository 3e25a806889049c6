package dev.tasuki.cli.author;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.cli.IndentedText;
import dev.tasuki.cli.admin.PermissionsCommand;
import dev.tasuki.cli.customise.SettingsText;
import dev.tasuki.protocol.plan.ChangeList;
import dev.tasuki.protocol.plan.PlannedChanges;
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
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.Values;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes a runbook so that users can decide whether it applies. */
final class RunbookText {
  private static final int LONGEST_SUMMARY = 2000;

  private final Messages texts;
  private final String language;
  private final IndentedText text;

  /**
   * How it is written.
   *
   * @param language two letters, such as {@code ja}
   */
  RunbookText(Messages texts, boolean color, String language) {
    this.language = language;
    this.texts = texts;
    this.text = new IndentedText(color);
  }

  /**
   * The short plan and the parameters.
   *
   * @param details whether triggers, steps and permissions follow, with their expressions
   */
  String of(CheckedRunbook runbook, boolean details) {
    RunbookDefinition definition = runbook.definition(language);
    text.head(definition.id() + ": " + definition.title());
    definition
        .summary()
        .ifPresent(summary -> text.line(0, TerminalText.line(summary, LONGEST_SUMMARY)));
    text.line(0, texts.text("describe.target", definition.target().word()));
    text.line(0, texts.text("describe.owner", definition.owner()));
    PinnedRunbook pinned = runbook.pin(language);
    List<PlannedStep> steps = PlannedSteps.of(pinned, Template::text);
    text.line(0, "");
    KnownText known = KnownText.beforeAnyStart(pinned.definition(), texts.language());
    ChangesText.write(
        ChangeList.of(PlannedChanges.of(pinned, known), steps, texts.language()), text);
    if (!definition.parameters().isEmpty()) {
      text.line(0, "");
      text.head(texts.text("describe.parameters"));
      definition.parameters().forEach(this::parameter);
    }
    new SettingsText(texts.language(), text).write(runbook);
    if (details) {
      triggers(definition);
      steps(definition, steps);
      needs(runbook);
    } else {
      text.line(0, "");
      text.line(0, texts.text("describe.more"));
    }
    return text.toString();
  }

  private void triggers(RunbookDefinition definition) {
    if (!definition.triggers().isEmpty()) {
      text.line(0, "");
      text.head(texts.text("describe.triggers"));
      definition
          .triggers()
          .forEach(
              trigger ->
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
    text.head(texts.text("describe.steps"));
    if (!definition.premise().isEmpty()) {
      String guards =
          definition.premise().stream().map(GuardUse::guard).collect(Collectors.joining(", "));
      text.line(1, texts.text("describe.premise", guards));
    }
    new StepText(texts, text).write(steps, 1);
  }

  private void parameter(Parameter parameter) {
    String need =
        parameter.required()
            ? texts.text("describe.required")
            : parameter
                .defaultValue()
                .map(value -> texts.text("describe.default", asWritten(parameter, value)))
                .orElseGet(() -> texts.text("describe.optional"));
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
          .forEach(
              permission ->
                  needs.add(
                      Text.ofContract(PermissionsCommand.written(permission))
                          .in(texts.language())));
    }
    if (!needs.isEmpty()) {
      text.line(0, "");
      text.head(texts.text("describe.needs"));
      needs.forEach(need -> text.line(1, need));
    }
  }
}
