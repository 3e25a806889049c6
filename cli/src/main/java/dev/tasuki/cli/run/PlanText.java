package dev.tasuki.cli.run;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.cli.IndentedText;
import dev.tasuki.cli.author.ChangesText;
import dev.tasuki.cli.author.StepText;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.plan.PlanCard;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Formats a plan: its target, changes and approvers, and in the full form every step. */
public final class PlanText {
  private final Locale language;
  private final IndentedText text;

  public PlanText(Locale language, boolean color) {
    this.language = language;
    this.text = new IndentedText(color);
  }

  /** For the person who is about to start it. */
  String of(PlanAnswer plan) {
    return of(plan, true);
  }

  /** Each proposed line with the call that it has become, and then the plan. */
  String of(OneOffPlan plan) {
    text.head(Text.of("cli.describe.steps").in(language));
    for (OneOffPlan.Call call : plan.calls()) {
      text.line(1, clean(call.title()));
      SortedMap<String, Object> input = new TreeMap<>(call.input());
      // The plan shows a script in full.
      input.keySet().removeAll(List.of("script", "interpreter", RunScript.UNBOUND));
      text.line(2, clean(call.action() + " " + Json.write(input)));
    }
    plan.notes().forEach(note -> text.line(1, clean(note.in(language))));
    text.head(Text.of("cli.do.because", clean(plan.reason())).in(language));
    plan.incident()
        .ifPresent(id -> text.line(1, Text.of("cli.do.incident", clean(id)).in(language)));
    return of(plan.plan());
  }

  /** For a user who confirms alone. */
  public String withoutApprovers(PlanAnswer plan) {
    return of(plan, false);
  }

  private String of(PlanAnswer plan, boolean withApprovers) {
    PlanCard card = PlanCard.of(plan, language);
    text.head(clean(card.where()));
    text.line(1, "%s (%s)".formatted(clean(plan.title()), clean(plan.runbook())));
    card.parameters().forEach((name, value) -> text.line(1, clean(name) + " = " + clean(value)));
    ChangesText.write(card.changes(), text);
    if (!card.ruledOut().isEmpty()) {
      text.line(1, card.ruledOut());
    }
    part(card.scripts(), script -> script.lines().forEach(line -> text.line(1, line)));
    if (withApprovers) {
      part(card.approvers(), this::approvers);
    }
    part(card.settings(), line -> text.line(1, clean(line)));
    part(card.open(), line -> text.line(1, clean(line)));
    return text.toString();
  }

  /** All that is known. */
  String whole(PlanAnswer plan) {
    var _ = of(plan);
    text.head(Text.of("cli.describe.steps").in(language));
    new StepText(language, text).write(plan.steps(), 1);
    return text.toString();
  }

  private <T> void part(PlanCard.Part<T> part, Consumer<T> item) {
    if (!part.items().isEmpty()) {
      text.head(part.heading());
      part.items().forEach(item);
    }
  }

  private void approvers(PlanCard.Approvers approvers) {
    text.line(1, clean(approvers.scope()));
    approvers.requests().forEach(request -> text.line(1, clean(request)));
    approvers.rules().forEach(rule -> text.line(2, clean(rule)));
  }

  private static String clean(String outside) {
    return TerminalText.line(outside);
  }
}
