package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.catalogue.script.StrictScript;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.runbook.script.LineEnds;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks scripts against {@link ScriptRules}, and that no value of a run can decide their code. */
public final class ScriptsFit implements Rule {
  private static final Pattern TEMPLATE =
      Pattern.compile("\\$\\{ *(?:params|steps|vars|target|alert|limits)\\.[A-Za-z][\\w.]* *}");

  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.written()) {
      if (!(node.step() instanceof Step.Action step)) {
        continue;
      }
      if (ScriptRules.applyTo(step.action())) {
        inputs(subject, step, step.with());
      }
      step.probe().ifPresent(probe -> probe(subject, step, probe));
    }
  }

  private static void probe(Subject subject, Step.Action step, Probe probe) {
    if (step.action().equals(RunScript.NAME)) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().keyPlace(step, "probe"),
          Text.of("script-step.probe.misplaced"));
    } else if (ScriptRules.applyTo(probe.action())) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().place(step, "probe", "action"),
          Text.of("script-step.probe.of-other-action"));
    }
  }

  private static void lineEnds(
      Subject subject, ScriptCode code, Function<List<String>, Place> place) {
    LineEnds.refusal("script", code.script(), code.command())
        .ifPresent(
            why -> subject.error(RunbookError.INPUT_INVALID, place.apply(List.of("script")), why));
    code.probe()
        .flatMap(probe -> LineEnds.refusal("probe", probe, code.probeCommand()))
        .ifPresent(
            why -> subject.error(RunbookError.INPUT_INVALID, place.apply(List.of("probe")), why));
  }

  private static void followable(
      Subject subject, String input, String text, Function<List<String>, Place> place) {
    if (!StrictScript.canFollow(text)) {
      subject.error(
          RunbookError.INPUT_INVALID,
          place.apply(List.of(input)),
          Text.of("script-step.unclear", input));
    }
  }

  private static void inputs(Subject subject, Step.Action step, Map<String, Object> with) {
    Function<List<String>, Place> place =
        path ->
            subject
                .sources()
                .keyPlace(
                    step, Stream.concat(Stream.of("with"), path.stream()).toArray(String[]::new));
    for (ScriptRules.Violation violation : ScriptRules.violations(with)) {
      subject.error(RunbookError.INPUT_INVALID, place.apply(violation.path()), violation.message());
    }
    WrittenScript.of(step.action(), with)
        .ifPresent(code -> {
          lineEnds(subject, code, place);
          if (code.probe().isPresent()
              && with.get("outputs") instanceof Map<?, ?> outputs
              && outputs.containsKey(RunScript.HAPPENED)) {
            subject.error(
                RunbookError.INPUT_INVALID,
                place.apply(List.of("outputs")),
                Text.of("script-step.output.of-probe"));
          }
          if (code.isStrict()) {
            followable(subject, "script", code.script(), place);
            code.plainProbe().ifPresent(probe -> followable(subject, "probe", probe, place));
          }
        });
    for (String input : List.of("env", "secrets", RunScript.FILES)) {
      if (with.get(input) instanceof String text && ValueParser.isTemplate(text)) {
        subject.error(
            RunbookError.TEMPLATE_INVALID,
            place.apply(List.of(input)),
            Text.of("script-step.names.literal", input));
      }
    }
    for (String input : List.of("script", "probe")) {
      Matcher template = TEMPLATE.matcher(with.getOrDefault(input, "").toString());
      if (template.find()) {
        subject.warning(
            RunbookError.LOOKS_LIKE_EXPRESSION,
            place.apply(List.of(input)),
            Text.of("script-step.not-a-template", template.group()),
            Text.of("script-step.not-a-template.hint", template.group()));
      }
    }
  }
}
