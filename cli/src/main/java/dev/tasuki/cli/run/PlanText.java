package dev.tasuki.cli.run;

import dev.tasuki.cli.IndentedText;
import dev.tasuki.cli.author.ChangesText;
import dev.tasuki.cli.author.StepText;
import dev.tasuki.cli.customise.SettingsText;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.record.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.type.DurationText;
import java.util.LinkedHashMap;
import java.util.stream.Collectors;

/** A plan for users: where, what would change and who may approve; whole, also every step. */
final class PlanText {
  private final Messages texts;
  private final IndentedText text;

  PlanText(Messages texts, boolean color) {
    this.texts = texts;
    this.text = new IndentedText(color);
  }

  /** For the person who is about to start it. */
  String of(PlanAnswer plan) {
    where(plan);
    new ChangesText(texts, text).write(plan.changes(), plan.steps());
    gates(plan);
    new SettingsText(texts.language(), text).write(plan.runbook(), plan.settings());
    open(plan);
    return text.toString();
  }

  /** All that is known. */
  String whole(PlanAnswer plan) {
    var _ = of(plan);
    text.head(texts.text("describe.steps"));
    new StepText(texts, text).write(plan.steps(), 1);
    return text.toString();
  }

  private void where(PlanAnswer plan) {
    Target target = plan.target();
    text.head(
        target.isPlace()
            ? texts.text(
                "plan.where",
                clean(target.environment()),
                clean(target.kind()),
                clean(target.name()))
            : texts.text("plan.nowhere"));
    text.line(1, texts.text("plan.what", clean(plan.runbook()), clean(plan.title())));
    plan.parameters().forEach((name, value) -> text.line(1, clean(name) + " = " + shown(value)));
  }

  private static String shown(Object value) {
    return "".equals(value) ? "\"\"" : clean(String.valueOf(value));
  }

  private void open(PlanAnswer plan) {
    if (!plan.open().isEmpty()) {
      text.head(texts.text("start.open"));
      plan.open().forEach(open -> text.line(1, clean(open)));
    }
  }

  private void gates(PlanAnswer plan) {
    if (!plan.gates().isEmpty()) {
      text.head(texts.text("plan.gates"));
      plan.gates().forEach(this::gate);
    }
  }

  private void gate(PlanAnswer.Question gate) {
    text.line(
        1,
        texts.text(
            "plan.gate",
            clean(gate.step()),
            clean(gate.ask()),
            ChangesText.risk(gate.risk(), texts),
            clean(gate.target())));
    if (gate.nobody().isPresent()) {
      text.line(2, texts.text("plan.nobody", clean(gate.nobody().get())));
      return;
    }
    gate.approvals().stream()
        .collect(Collectors.groupingBy(groups -> groups, LinkedHashMap::new, Collectors.counting()))
        .forEach(
            (groups, number) ->
                text.line(
                    2, texts.text("plan.approvals", number, clean(String.join(", ", groups)))));
    text.line(
        2,
        gate.people().isEmpty()
            ? texts.text("plan.nobodyElse")
            : texts.text("plan.people", clean(String.join(", ", gate.people()))));
    if (!gate.forms().isEmpty()) {
      text.line(2, texts.text("plan.forms", clean(String.join(", ", gate.forms()))));
    }
    gate.expires()
        .ifPresent(
            expires -> text.line(2, texts.text("plan.expires", DurationText.write(expires))));
  }

  private static String clean(String outside) {
    return TerminalText.line(outside);
  }
}
