package dev.tasuki.starter.slack.dialog;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.record.Target;
import dev.tasuki.runbook.customise.SettingLines;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The plan of a start, for the person who asks for it in Slack. */
final class PlanWords {
  private static final int MOST = 15;
  private static final int LONGEST = 300;

  private final Messages messages;

  PlanWords(Messages messages) {
    this.messages = messages;
  }

  List<String> of(PlanAnswer plan, RunbookDefinition runbook, StartRequest request) {
    List<String> lines = new ArrayList<>();
    lines.add(
        messages.text(
            "plan.what", shown(runbook.title()), SlackText.code(plan.runbook(), LONGEST)));
    Target target = plan.target();
    lines.add(
        target.isPlace()
            ? messages.text(
                "plan.where",
                shown(target.environment()),
                messages.text("kind." + target.kind()),
                shown(target.name()))
            : messages.text("plan.nowhere"));
    if (!plan.parameters().isEmpty()) {
      lines.add(messages.text("plan.with"));
    }
    runbook
        .parameters()
        .forEach(
            parameter ->
                Optional.ofNullable(plan.parameters().get(parameter.name()))
                    .ifPresent(
                        value ->
                            lines.add(
                                "    • "
                                    + SlackText.code(
                                        parameter.name()
                                            + "="
                                            + ParameterText.text(parameter, value),
                                        4 * LONGEST))));
    request
        .reason()
        .filter(text -> !text.isBlank())
        .ifPresent(text -> lines.add(messages.text("plan.reason", shown(text))));
    request.incident().ifPresent(id -> lines.add(messages.text("plan.incident", shown(id))));
    if (request.drill().orElse(false)) {
      lines.add(messages.text("plan.drill"));
    }
    lines.add(messages.text(plan.changes().isEmpty() ? "plan.nothing" : "plan.changes"));
    // Branches of a runbook often have the same steps and the same approvers.
    List<String> changes = plan.distinctChanges().stream().map(this::change).distinct().toList();
    changes.stream().limit(MOST).forEach(change -> lines.add("• " + change));
    more(lines, changes.size());
    lines.addAll(
        Lines.first(plan.gates().stream().map(this::gate).distinct().toList(), MOST, messages));
    settings(lines, plan);
    if (!plan.open().isEmpty()) {
      lines.add(messages.text("start.open"));
      plan.open().stream().limit(MOST).forEach(open -> lines.add("    • " + open(open)));
      more(lines, plan.open().size());
    }
    return lines;
  }

  private void settings(List<String> lines, PlanAnswer plan) {
    if (!plan.settings().isEmpty()) {
      SettingLines words = new SettingLines(messages.language());
      lines.add("*" + words.heading() + ":*");
      words.of(plan.runbook(), plan.settings()).stream()
          .limit(MOST)
          .forEach(line -> lines.add("    • " + shown(line)));
      more(lines, plan.settings().size());
    }
  }

  /** A line about another open run, with its state in the reader's language. */
  String open(String line) {
    String said = line;
    Messages texts = Messages.of(RunMessage.class, messages.language());
    for (RunState state : RunState.values()) {
      said =
          said.replace(
              " · " + state.word() + " · ", " · " + texts.text("state." + state.word()) + " · ");
    }
    return shown(said);
  }

  private void more(List<String> lines, int all) {
    if (all > MOST) {
      lines.add("    " + messages.text("more", Integer.toString(all - MOST)));
    }
  }

  private String change(PlanAnswer.Change change) {
    return change.when().isEmpty()
        ? what(change)
        : what(change)
            + "\n    "
            + messages.text("plan.when", shown(String.join(" · ", change.when())));
  }

  private String what(PlanAnswer.Change change) {
    String what = change.title().isEmpty() ? change.step() : change.title();
    if (!Bookkeeping.changesSystem(change.action()) && change.gate().isEmpty()) {
      return messages.text("plan.records", shown(what));
    }
    return messages.text(
        change.gate().isPresent() ? "plan.asked" : "plan.unasked",
        shown(what),
        risk(change.risk()),
        change.undoText().argumentOf("none", 0).isPresent()
                || change.undoText().equals(Text.of("none.2"))
            ? messages.text("plan.no-undo")
            : shown(change.undoText().in(messages.language())));
  }

  private String gate(PlanAnswer.Question gate) {
    String who =
        gate.nobody()
            .orElseGet(
                () ->
                    gate.people().isEmpty()
                        ? messages.text("plan.nobody")
                        : String.join(", ", gate.people()));
    return messages.text(
        "plan.gate", risk(gate.risk()), Integer.toString(gate.approvals().size()), shown(who));
  }

  private static String shown(String text) {
    return SlackText.line(text, LONGEST);
  }

  private String risk(String word) {
    return Messages.of(RunMessage.class, messages.language())
        .text("risk." + ApprovalRequestMessage.risk(word).word());
  }
}
