package dev.tasuki.starter.slack;

import dev.tasuki.api.PlanAnswer;
import dev.tasuki.message.Messages;
import dev.tasuki.message.Sentences;
import dev.tasuki.record.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The plan of a start, for the person who asks for it in Slack. */
final class PlanWords {
  private static final int MOST = 15;
  private static final int LONGEST = 300;

  private final Messages messages;

  PlanWords(Messages messages) {
    this.messages = messages;
  }

  String of(PlanAnswer plan) {
    List<String> lines = new ArrayList<>();
    lines.add(
        messages.text("plan.what", shown(plan.title()), SlackData.code(plan.runbook(), LONGEST)));
    Target target = plan.target();
    lines.add(
        target.isPlace()
            ? messages.text(
                "plan.where", shown(target.environment()), target.kind(), shown(target.name()))
            : messages.text("plan.nowhere"));
    if (!plan.parameters().isEmpty()) {
      lines.add(
          messages.text(
              "plan.with",
              plan.parameters().entrySet().stream()
                  .limit(MOST)
                  .map(given -> SlackData.code(given.getKey() + "=" + given.getValue(), LONGEST))
                  .collect(Collectors.joining(" "))));
    }
    lines.add(messages.text(plan.changes().isEmpty() ? "plan.nothing" : "plan.changes"));
    plan.changes().stream().limit(MOST).forEach(change -> lines.add("    • " + change(change)));
    more(lines, plan.changes().size());
    plan.gates().stream().limit(MOST).forEach(gate -> lines.add(gate(gate)));
    if (!plan.open().isEmpty()) {
      lines.add(messages.text("start.open"));
      plan.open().stream().limit(MOST).forEach(open -> lines.add("    • " + shown(open)));
      more(lines, plan.open().size());
    }
    return String.join("\n", lines);
  }

  private void more(List<String> lines, int all) {
    if (all > MOST) {
      lines.add("    " + messages.text("more", Integer.toString(all - MOST)));
    }
  }

  private String change(PlanAnswer.Change change) {
    String what = change.title().isEmpty() ? change.step() : change.title();
    return messages.text(
        change.gate().isPresent() ? "plan.asked" : "plan.unasked",
        shown(what),
        shown(change.action()),
        shown(change.risk()),
        shown(Sentences.in(change.undo(), messages.language())));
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
        "plan.gate", shown(gate.ask()), Integer.toString(gate.approvals().size()), shown(who));
  }

  private static String shown(String text) {
    return SlackData.data(text, LONGEST);
  }
}
