package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a runbook that plainly passes a free parameter to a shell as code. Its caller could run
 * anything, outside the policy for one-off runs, and approvers would see no steps.
 */
public final class ParametersStayData implements Rule {
  @Override
  public void check(Subject subject) {
    FreeParameters free = new FreeParameters(subject);
    for (PlacedStep placed : subject.outline().placedSteps()) {
      if (placed.step() instanceof Step.Action step) {
        runAsCode(step, placed, free)
            .ifPresent(parameter ->
                subject.error(
                    RunbookError.INPUT_INVALID,
                    subject.sources().place(step, "action"),
                    Text.of("script-step.parameter-as-code", parameter),
                    Text.of("script-step.parameter-as-code.hint", parameter)));
      }
    }
  }

  private static Optional<String> runAsCode(
      Step.Action step, PlacedStep placed, FreeParameters free) {
    Map<String, Object> with = step.with();
    return switch (step.action()) {
      case "kubernetes.exec", "kubernetes.debug", "kubernetes.run-job" ->
          new ValuesAsCode(Map.of()).inArguments(words(with, placed, free));
      case "aws.ssm.run-command" -> inDocument(with.get("document"), with, placed, free);
      case "aws.call" ->
          with.get("params") instanceof Map<?, ?> params
              ? inDocument(params.get("documentName"), params, placed, free)
              : Optional.empty();
      default ->
          WrittenScript.of(step.action(), with).flatMap(code -> inScript(code, with, placed, free));
    };
  }

  /** The program is configured elsewhere, so only its name can tell that it is a shell. */
  private static List<String> words(
      Map<String, Object> with, PlacedStep placed, FreeParameters free) {
    String program = with.getOrDefault("command", with.getOrDefault("image", "")).toString();
    List<String> words = new ArrayList<>(List.of(program.equals("shell") ? "sh" : program));
    if (with.get("args") instanceof List<?> arguments) {
      arguments.forEach(one -> words.add(marked(String.valueOf(one), placed, free)));
    }
    return words;
  }

  private static String marked(String template, PlacedStep placed, FreeParameters free) {
    return TemplateText.parse(template).parts().stream()
        .map(part ->
            switch (part) {
              case TemplateText.Literal literal -> literal.text();
              case TemplateText.Code code ->
                  free.of(code.text(), placed).map(ValuesAsCode::mark).orElse("value");
            })
        .collect(Collectors.joining());
  }

  /** Values are filled into the text of these commands, so no quote protects them. */
  private static Optional<String> inDocument(
      @Nullable Object document, Map<?, ?> inputs, PlacedStep placed, FreeParameters free) {
    return String.valueOf(document).matches("AWS-Run(?:Power)?ShellScript")
            && inputs.get("parameters") instanceof Map<?, ?> parameters
        ? Optional.ofNullable(parameters.get("commands")).flatMap(all -> free.in(all, placed))
        : Optional.empty();
  }

  private static Optional<String> inScript(
      ScriptCode code, Map<String, Object> with, PlacedStep placed, FreeParameters free) {
    Map<String, String> variables = new HashMap<>();
    if (with.get("env") instanceof Map<?, ?> env) {
      env.forEach((name, value) ->
          free.in(value, placed).ifPresent(parameter -> variables.put(name.toString(), parameter)));
    }
    return inShell(code.command(), Optional.of(code.script()), variables)
        .or(() -> inShell(code.probeCommand(), code.probe(), variables));
  }

  private static Optional<String> inShell(
      List<String> interpreter, Optional<String> script, Map<String, String> variables) {
    boolean shell = interpreter.stream().anyMatch(word -> word.matches(ValuesAsCode.SHELL));
    return script
        .filter(_ -> shell && !variables.isEmpty())
        .flatMap(new ValuesAsCode(variables)::inScript);
  }
}
