package dev.tasuki.slack.run;

import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.RunFailure;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Which lines a chat shows of a {@link FindingCard}, and in which order. */
public record FindingLines(RunView view, FindingCard card, Locale language) {
  private static final int EVIDENCE_IN_MESSAGE = 3;
  private static final int MOST_OF_A_LIST = 8;
  private static final int LONGEST = 300;
  private static final int LONGEST_IN_REQUEST = 600;
  private static final int LONGEST_PARAGRAPH = 1_200;

  /** Times grow when they become markup, and a line has to fit into a section. */
  private static final int LONGEST_MARKUP = 2_500;

  /**
   * A line whose text is not yet made safe.
   *
   * @param label empty for an item of the list that the line before it began
   */
  public record Line(String label, String text, int longest) {
    String markup() {
      String safe = SlackText.dated(SlackText.line(text, longest), LONGEST_MARKUP);
      return label.isEmpty() ? "• " + safe : "*" + label + ":* " + safe;
    }

    /** For a chat that gets no markup. */
    public String plain() {
      return label.isEmpty() ? "• " + text : label + ": " + text;
    }
  }

  /** Absent for a run without a card. */
  public static Optional<FindingLines> of(RunView view, Locale language) {
    return FindingCard.of(view, language).map(card -> new FindingLines(view, card, language));
  }

  /** What is wrong, for the top of an approval request. */
  public List<Line> aboveRequest() {
    return withText(
        Stream.of(
            line("alert", card.alert(), LONGEST),
            line("harm", card.harm(), LONGEST),
            cause(card.named() ? card.causeInOneLine() : card.cause(), LONGEST_IN_REQUEST),
            line("basis", card.basis(), LONGEST_IN_REQUEST)));
  }

  /** For the message of a run. */
  public List<Line> brief() {
    return withEvidence(EVIDENCE_IN_MESSAGE);
  }

  /** For a window, which has room for the rest. */
  List<String> whole() {
    List<Line> lines = new ArrayList<>(withEvidence(MOST_OF_A_LIST));
    lines.add(line("route", String.join(" → ", card.route()), LONGEST_PARAGRAPH));
    List<String> markup = new ArrayList<>(markup(withText(lines.stream())));
    markup.addAll(list("other-causes", card.otherCauses(), FindingLines::said));
    markup.addAll(list("leads", card.leads(), FindingLines::said));
    markup.addAll(list("unchecked", card.unchecked(), FindingLines::said));
    markup.addAll(list("commands", card.commands(), it -> SlackText.code(it, LONGEST_PARAGRAPH)));
    return markup;
  }

  /** Whether these lines say what the run says is wrong. */
  public boolean tellWhatIsWrong() {
    return view.start()
        .alert()
        .filter(alert ->
            List.of(alert.name(), alert.summary(), alert.name() + ": " + alert.summary())
                .contains(view.progress().wrong()))
        .isPresent();
  }

  static List<String> markup(List<Line> lines) {
    return lines.stream().map(Line::markup).toList();
  }

  private List<Line> withEvidence(int most) {
    List<Line> lines = new ArrayList<>();
    lines.add(line("alert", card.alert(), LONGEST));
    lines.add(line(RunFailure.isPast(view) ? "past-harm" : "harm", card.harm(), LONGEST));
    lines.add(cause(card.cause(), LONGEST_PARAGRAPH));
    card.evidence().stream().limit(most).forEach(it -> lines.add(new Line("", it, LONGEST)));
    lines.add(line("basis", card.basis(), LONGEST_IN_REQUEST));
    if (view.changeCount() == 0) {
      lines.add(line("advice", card.advice(), LONGEST_IN_REQUEST));
    }
    lines.add(line("remark", card.remark(), LONGEST_IN_REQUEST));
    if (!view.result().in(language).contains(card.recovery())) {
      lines.add(line("recovery", card.recovery(), LONGEST));
    }
    return withText(lines.stream());
  }

  private List<String> list(String key, List<String> items, UnaryOperator<String> safe) {
    List<String> lines = new ArrayList<>();
    if (!items.isEmpty()) {
      lines.add("*" + Text.of("chat.finding." + key).in(language) + ":*");
      lines.addAll(
          Lines.first(
              items.stream().map(it -> "• " + safe.apply(it)).toList(), MOST_OF_A_LIST, language));
    }
    return lines;
  }

  private static String said(String text) {
    return SlackText.said(text, LONGEST_IN_REQUEST);
  }

  /** Labels the text as a cause only if a rule identified it. */
  private Line cause(String text, int longest) {
    return line(card.named() ? "cause" : "found", text, longest);
  }

  private Line line(String key, String text, int longest) {
    return new Line(Text.of("chat.finding." + key).in(language), text, longest);
  }

  private static List<Line> withText(Stream<Line> lines) {
    return lines.filter(line -> !line.text().isBlank()).toList();
  }
}
