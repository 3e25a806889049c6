package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an approval request says of each step that its approval covers. */
record StepLines(Messages messages) {
  private static final int MOST_EFFECTS = 8;
  private static final int MOST_ASIDES = 10;
  private static final int MOST_FACTS = 8;
  private static final int LONGEST = 300;

  /** What the approval covers beside the steps themselves. */
  List<String> asides(RunView.Question question) {
    List<String> lines = new ArrayList<>();
    question.asides().stream()
        .limit(MOST_ASIDES)
        .forEach(
            aside ->
                lines.add(
                    messages.text(
                        aside.role().equals("undo") ? "aside.undo" : "aside.finally",
                        SlackText.line(
                            aside.role().equals("undo")
                                ? aside.path().replaceFirst("/undo(/.*)?$", "")
                                : aside.path(),
                            LONGEST),
                        SlackText.code(aside.action(), LONGEST),
                        listed(aside.input()))));
    int more = question.asides().size() - MOST_ASIDES;
    if (more > 0) {
      lines.add(messages.text("aside.more", Integer.toString(more)));
    }
    return lines;
  }

  /** In the channel, a step repeats nothing that the approval request has said above. */
  List<String> planned(
      RunView view, RunView.Question question, RunView.PlannedStep step, boolean whole) {
    List<String> lines = new ArrayList<>();
    lines.add(
        messages.text(
            "step.title",
            SlackText.line(whole ? WaitMessage.title(view, step.path()) : step.path(), LONGEST),
            SlackText.code(step.action(), LONGEST),
            messages.text("risk." + ApprovalRequestMessage.risk(step.risk()).word()),
            messages.text("fidelity." + fidelity(step))));
    List<String> effects =
        step.effectTexts().stream()
            .filter(
                effect ->
                    whole
                        || step.effects().size() > 1
                        || !ApprovalRequestMessage.chiefEffects(question).contains(effect))
            .map(effect -> "• " + effect(effect, LONGEST / 2))
            .toList();
    lines.addAll(Lines.first(effects, MOST_EFFECTS, messages));
    facts("step.input", whole ? step.input() : unsaid(step.input(), question))
        .ifPresent(lines::add);
    facts("step.facts", step.facts()).filter(_ -> whole).ifPresent(lines::add);
    lines.add(undo(step.undoText()));
    return lines;
  }

  private String undo(Text undo) {
    if (undo.equals(Text.of("none.2"))) {
      return messages.text("step.no-undo", "").strip();
    }
    return undo.argumentOf("none", 0)
        .map(why -> messages.text("step.no-undo", effect(why, LONGEST)))
        .or(
            () ->
                undo.argumentOf("not-needed", 0)
                    .map(why -> messages.text("step.needs-no-undo", effect(why, LONGEST))))
        .orElseGet(() -> messages.text("step.undo", effect(undo, LONGEST)));
  }

  private String effect(Text text, int max) {
    return SlackText.line(text.in(messages.language()), max);
  }

  /** Without the one long name that the approval request has; of two it matters which is which. */
  private static SortedMap<String, Object> unsaid(
      SortedMap<String, Object> input, RunView.Question question) {
    SortedMap<String, Object> rest = new TreeMap<>(input);
    String asked = ShortText.of(question.ask(), 120);
    rest.values()
        .removeIf(
            value -> value instanceof String name && name.length() > 20 && asked.contains(name));
    return rest.size() == input.size() - 1 ? rest : input;
  }

  private static String fidelity(RunView.PlannedStep step) {
    return switch (step.fidelity()) {
      case "full", "permission-only" -> step.fidelity();
      default -> "none";
    };
  }

  private Optional<String> facts(String key, SortedMap<String, Object> facts) {
    if (facts.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(messages.text(key, listed(facts)));
  }

  private String listed(SortedMap<String, Object> facts) {
    List<String> all = facts.entrySet().stream().map(StepLines::fact).toList();
    return String.join(", ", Lines.first(all, MOST_FACTS, messages));
  }

  private static String fact(Map.Entry<String, Object> fact) {
    String value = fact.getValue() instanceof String text ? text : Json.write(fact.getValue());
    return SlackText.line(fact.getKey(), 60) + " " + SlackText.code(value, 100);
  }
}
