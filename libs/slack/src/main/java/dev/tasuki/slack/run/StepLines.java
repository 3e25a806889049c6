package dev.tasuki.slack.run;

import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.AskedChange;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lays out each step that an approval covers. */
record StepLines(Locale language) {
  private static final int MOST_CLEANUPS = 10;

  private static final int LONGEST = 300;
  private static final String INDENT = "\u2003";

  /** What the effects of one step may take of its section; its other lines fit beside them. */
  private static final int EFFECTS_ROOM = 1_500;

  private static final int MOST_EFFECTS_IN_WINDOW = 60;

  /** In the channel these are only the steps that run in any case. */
  List<String> cleanups(ApprovalCard card, boolean whole) {
    List<String> all =
        card.cleanups().stream()
            .filter(cleanup -> whole || cleanup.always())
            .map(cleanup -> "• " + safe(cleanup.title()) + (whole ? call(cleanup) : ""))
            .toList();
    List<String> lines = new ArrayList<>(all.stream().limit(MOST_CLEANUPS).toList());
    if (all.size() > MOST_CLEANUPS) {
      lines.add(
          Text.of("chat.aside.more", Integer.toString(all.size() - MOST_CLEANUPS)).in(language));
    }
    return lines;
  }

  private String call(ApprovalCard.Cleanup cleanup) {
    return " · "
        + SlackText.code(cleanup.step().action(), 100)
        + " "
        + new InputLines(language).brief(cleanup.input());
  }

  /**
   * For the channel, in one line: its effects, its risk and whether it can be undone.
   *
   * @param worst whether no other step has a higher risk
   */
  List<String> brief(AskedChange change, boolean worst) {
    List<String> effects = change.summary().stream().map(StepLines::safe).toList();
    String first = effects.getFirst();
    List<String> parts = new ArrayList<>();
    parts.add(worst && !first.isBlank() ? "*" + first.strip() + "*" : first);
    int room = EFFECTS_ROOM;
    for (int next = 1; next < effects.size(); next++) {
      room -= effects.get(next).length() + 3;
      if (room < 0) {
        parts.add(
            Text.of("chat.step.more-effects", Integer.toString(effects.size() - next))
                .in(language));
        break;
      }
      parts.add(effects.get(next));
    }
    String caveat = change.caveat().isEmpty() ? "" : " · " + change.caveat();
    List<String> lines = new ArrayList<>();
    lines.add("• " + String.join(" · ", parts) + " — " + safe(change.riskAndUndo()) + caveat);
    if (!change.tellingInput().isEmpty()) {
      lines.add(
          INDENT
              + Text.of("chat.step.input", new InputLines(language).brief(change.tellingInput()))
                  .in(language));
    }
    return lines;
  }

  /** For a window: also its action, its input and what it has seen. */
  List<String> whole(AskedChange change) {
    List<String> lines = new ArrayList<>();
    lines.add("*" + safe(change.title()) + "* — " + safe(change.riskAndUndo()));
    List<String> effects = change.effects().stream().map(it -> "• " + safe(it)).toList();
    lines.addAll(Lines.first(effects, MOST_EFFECTS_IN_WINDOW, language));
    lines.addAll(CardLines.of(change.details()));
    InputLines values = new InputLines(language);
    values
        .whole(change.input())
        .forEach(line -> lines.add(Text.of("chat.step.input", line).in(language)));
    values
        .whole(change.facts())
        .forEach(line -> lines.add(Text.of("chat.step.facts", line).in(language)));
    return lines;
  }

  private static String safe(String text) {
    return SlackText.line(text, LONGEST);
  }
}
