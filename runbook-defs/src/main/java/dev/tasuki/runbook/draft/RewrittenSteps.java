package dev.tasuki.runbook.draft;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.expression.TemplateText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns the pinned steps of a one-off run back into steps as an author writes them. */
final class RewrittenSteps {
  private RewrittenSteps() {}

  /**
   * The steps of a group.
   *
   * @param inherited what the group does on a failure
   */
  static List<DraftStep> of(List<Step> steps, OnFailure inherited) {
    return steps.stream().map(step -> of(step, inherited)).toList();
  }

  private static DraftStep of(Step step, OnFailure inherited) {
    Step.Head head = step.head();
    DraftStep written = new DraftStep();
    if (head.named()) {
      written.set("id", head.name());
    }
    head.title().ifPresent(title -> written.set("title", text(title)));
    switch (step) {
      case Step.Action action -> action(action, written);
      case Step.Wait wait -> written.set("wait", text(wait.time()));
      case Step.Assert check ->
          written
              .set("assert", new DraftStep.Condition(check.condition().text()))
              .set("message", text(check.message()));
      case Step.Group group -> {
        group.timeout().ifPresent(timeout -> written.set("timeout", text(timeout)));
        onTimeout(group.onTimeout(), written);
        written.set("steps", of(group.steps(), head.onFailure()));
      }
      case Step.Leaf _, Step.Composite _, Step.Block _ ->
          throw new IllegalArgumentException("a one-off run has no step " + step.kind());
    }
    OnFailure unwritten =
        switch (step) {
          case Step.Assert _ -> OnFailure.UNDO;
          case Step.Wait _ -> head.onFailure();
          default -> inherited;
        };
    return head.onFailure() == unwritten
        ? written
        : written.set("on-failure", head.onFailure().word());
  }

  private static void action(Step.Action action, DraftStep written) {
    Map<String, Object> with = entries(action.with());
    if (ScriptRules.applyTo(action.action())) {
      with.remove("interpreter", ScriptCode.STRICT);
      for (String code : List.of("script", "probe")) {
        with.computeIfPresent(code, (_, text) -> new DraftStep.Verbatim(text.toString().strip()));
      }
    }
    written.set("action", action.action()).set("with", with);
    action.until().ifPresent(until -> until(until, written));
    Map<String, Object> keep = new LinkedHashMap<>();
    action.keep().forEach((name, kept) -> keep.put(name, new DraftStep.Condition(kept.text())));
    if (!keep.isEmpty()) {
      written.set("keep", keep);
    }
    action.evidence().ifPresent(title -> written.set("evidence", text(title)));
    action.timeout().ifPresent(timeout -> written.set("timeout", text(timeout)));
    action
        .undo()
        .ifPresent(undo ->
            written.set(
                "undo",
                switch (undo) {
                  case Undo.None none -> map("none", new DraftStep.Condition(none.why()));
                  case Undo.BySteps own -> of(own.steps(), OnFailure.HOLD);
                }));
  }

  private static void until(Until until, DraftStep written) {
    written.until(until.condition().text(), text(until.within())).set("every", text(until.every()));
    if (!until.stable().text().equals("0s")) {
      written.set("stable", text(until.stable()));
    }
    until
        .giveUp()
        .map(when -> new DraftStep.Condition(when.text()))
        .ifPresent(when ->
            written.set(
                "give-up",
                until
                    .giveUpMessage()
                    .<Object>map(message -> map("when", when, "message", text(message)))
                    .orElse(when)));
    until.status().ifPresent(status -> written.set("status", text(status)));
    until.retryFrom().ifPresent(change -> written.set("retry-from", change));
    onTimeout(until.onTimeout(), written);
  }

  private static void onTimeout(OnTimeout how, DraftStep written) {
    if (how != OnTimeout.HOLD) {
      written.set("on-timeout", how.word());
    }
  }

  /** Lets a runbook bind the files that its scripts call, which a one-off run cannot. */
  static void bindFiles(List<DraftStep> steps) {
    DraftStep.in(steps)
        .filter(step -> step.with().containsKey(RunScript.UNBOUND))
        .toList()
        .forEach(step -> {
          Map<String, Object> with = step.with();
          with.remove(RunScript.UNBOUND);
          step.set("with", with);
        });
  }

  private static Map<String, Object> entries(Map<?, ?> inputs) {
    Map<String, Object> written = new LinkedHashMap<>();
    inputs.forEach((name, value) -> written.put(text(new Template(name.toString())), value(value)));
    return written;
  }

  private static Object value(Object input) {
    return switch (input) {
      case String template -> text(new Template(template));
      case Map<?, ?> map -> entries(map);
      case List<?> items -> items.stream().map(RewrittenSteps::value).toList();
      default -> input;
    };
  }

  private static String text(Template template) {
    return TemplateText.parse(template.text()).parts().stream()
        .map(part ->
            switch (part) {
              case TemplateText.Literal literal -> literal.text();
              case TemplateText.Code code -> DraftText.of(code.text());
            })
        .collect(Collectors.joining());
  }
}
