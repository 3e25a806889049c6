package dev.tasuki.slack.run;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What an approval request says of each step that its approval covers. */
record StepLines(Messages messages) {
  private static final int MOST_ASIDES = 10;

  private static final int LONGEST = 300;
  private static final String INDENT = "\u2003";

  /** What the effects of one step may take of its section; its other lines fit beside them. */
  private static final int EFFECTS_ROOM = 1_500;

  private static final int MOST_EFFECTS_IN_WINDOW = 60;

  /** Effects that only name a call, so that its input is what says what it changes. */
  private static final List<String> CALLS = List.of("aws.calls", "ssm.command");

  /** An effect that changes nothing, and so is left to the window. */
  private static final Text AFTER_CORDON = Text.of("drain.cordon");

  /**
   * What the approval covers beside the steps themselves. In the channel these are only the steps
   * that run in any case.
   */
  List<String> asides(RunView view, RunView.Question question, boolean whole) {
    List<String> all =
        question.asides().stream()
            .filter(aside -> whole || !aside.role().equals("undo"))
            .map(
                aside ->
                    whole
                        ? aside(view, aside)
                        : messages.text("aside.last", title(view, aside.path())))
            .toList();
    List<String> lines = new ArrayList<>(all.stream().limit(MOST_ASIDES).toList());
    if (all.size() > MOST_ASIDES) {
      lines.add(messages.text("aside.more", Integer.toString(all.size() - MOST_ASIDES)));
    }
    return lines;
  }

  private String aside(RunView view, RunView.Aside aside) {
    boolean undo = aside.role().equals("undo");
    return messages.text(
        undo ? "aside.undo" : "aside.finally",
        title(view, undo ? aside.path().replaceFirst("/undo(/.*)?$", "") : aside.path()),
        SlackText.code(aside.action(), 100),
        new InputLines(messages).brief(aside.input()));
  }

  /**
   * For the channel, in one line: its effects, its risk and whether it can be undone.
   *
   * @param worst whether no other step has a higher risk
   */
  List<String> brief(
      RunView view, RunView.Question question, RunView.PlannedStep step, boolean worst) {
    List<String> effects =
        step.effectTexts().stream()
            .filter(it -> !isRemark(it))
            .map(it -> effect(it, LONGEST))
            .toList();
    String first =
        effects.isEmpty()
            ? messages.text("step.unforeseen", title(view, step.path()))
            : effects.getFirst();
    List<String> parts = new ArrayList<>();
    parts.add(worst && !first.isBlank() ? "*" + first.strip() + "*" : first);
    int room = EFFECTS_ROOM;
    for (int next = 1; next < effects.size(); next++) {
      room -= effects.get(next).length() + 3;
      if (room < 0) {
        parts.add(messages.text("step.more-effects", Integer.toString(effects.size() - next)));
        break;
      }
      parts.add(effects.get(next));
    }
    // "Reversible" would only say again that it can be undone.
    String risk =
        ApprovalRequestMessage.risk(step.risk()) == Risk.REVERSIBLE ? "" : risk(step) + " · ";
    String tried =
        fidelity(step).equals("full") || sharedFidelity(question).isPresent()
            ? ""
            : messages.text("fidelity." + fidelity(step)) + " · ";
    List<String> lines = new ArrayList<>();
    lines.add("• " + String.join(" · ", parts) + " — " + risk + tried + briefUndo(step.undoText()));
    boolean unsaid =
        effects.isEmpty() || step.effectTexts().stream().anyMatch(StepLines::onlyNamesCall);
    if (unsaid && !step.input().isEmpty()) {
      lines.add(INDENT + messages.text("step.input", new InputLines(messages).brief(sent(step))));
    }
    return lines;
  }

  private static boolean isRemark(Text effect) {
    return effect.equals(AFTER_CORDON) || effect.argumentOf("drain.leaves", 1).isPresent();
  }

  /** The effect of a call to AWS has named its service, operation and region already. */
  private static Map<?, ?> sent(RunView.PlannedStep step) {
    boolean named =
        step.effectTexts().stream().anyMatch(it -> it.argumentOf("aws.calls", 0).isPresent());
    return named && step.input().get("params") instanceof Map<?, ?> params && !params.isEmpty()
        ? params
        : step.input();
  }

  /** How far the steps were tried, where that is the same for all and so is said once. */
  Optional<String> sharedFidelity(RunView.Question question) {
    List<String> all = question.steps().stream().map(StepLines::fidelity).distinct().toList();
    return all.size() == 1
        ? Optional.of(messages.text("fidelity." + all.getFirst()))
        : Optional.empty();
  }

  private static boolean onlyNamesCall(Text effect) {
    return CALLS.stream().anyMatch(key -> effect.argumentOf(key, 0).isPresent());
  }

  private String briefUndo(Text undo) {
    boolean has =
        !undo.equals(Text.of("none.2"))
            && undo.argumentOf("none", 0).isEmpty()
            && undo.argumentOf("not-needed", 0).isEmpty();
    return has ? messages.text("step.can-undo") : undo(undo);
  }

  /** For a window: also its action, its input and what it has seen. */
  List<String> whole(RunView view, RunView.PlannedStep step) {
    List<String> lines = new ArrayList<>();
    lines.add(
        messages.text(
            "step.title",
            title(view, step.path()),
            SlackText.code(step.action(), LONGEST),
            risk(step),
            messages.text("fidelity." + fidelity(step))));
    List<String> effects =
        step.effectTexts().stream().map(it -> "• " + effect(it, LONGEST)).toList();
    lines.addAll(Lines.first(effects, MOST_EFFECTS_IN_WINDOW, messages));
    InputLines values = new InputLines(messages);
    values.whole(step.input()).forEach(line -> lines.add(messages.text("step.input", line)));
    values.whole(step.facts()).forEach(line -> lines.add(messages.text("step.facts", line)));
    lines.add(undo(step.undoText()));
    return lines;
  }

  private String title(RunView view, String path) {
    return SlackText.line(StepHeading.named(view, path, messages.language()), LONGEST);
  }

  private String risk(RunView.PlannedStep step) {
    return messages.text("risk." + ApprovalRequestMessage.risk(step.risk()).word());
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

  private static String fidelity(RunView.PlannedStep step) {
    return switch (step.fidelity()) {
      case "full", "permission-only" -> step.fidelity();
      default -> "none";
    };
  }
}
