package dev.tasuki.slack.incident;

import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.message.Messages;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The card of an incident, and its notices. */
public final class IncidentMessages {
  private static final int LONGEST_LINE = 400;
  private static final int LONGEST_NOTICE = 2_500;
  private static final int MOST_QUESTIONS = 5;
  private static final int MOST_MENTIONS = 100;

  private final Locale language;
  private final ZoneId zone;
  private final Messages texts;

  public IncidentMessages(Locale language, ZoneId zone) {
    this.language = language;
    this.zone = zone;
    this.texts = Messages.of(IncidentMessages.class, language);
  }

  /** How it stands, what its runs ask, and a button for what can be done next. */
  public SlackMessage card(IncidentView view, Instant now) {
    return SlackMessage.of(
        SlackText.line(IncidentText.of(view, now, language, zone).headline(), LONGEST_LINE),
        blocks(view, now));
  }

  /** Those of the card. */
  public List<Block> blocks(IncidentView view, Instant now) {
    List<Block> last = new ArrayList<>(Lines.firstBlocks(questions(view), MOST_QUESTIONS, texts));
    last.add(
        new Block.Actions(
            "incident", words(view).stream().map(word -> button(view, word)).toList()));
    return blocks(IncidentText.of(view, now, language, zone), last);
  }

  /** A text above other blocks. Its sections are cut until Slack takes the whole as a message. */
  public List<Block> blocks(IncidentText text, List<Block> last) {
    for (int longest = Block.Section.LONGEST; ; longest = longest * 3 / 4) {
      List<Block> blocks = new ArrayList<>(List.of(Block.Header.of(text.headline())));
      for (IncidentText.Section section : text.sections()) {
        List<String> lines = new ArrayList<>();
        if (!section.heading().isEmpty()) {
          lines.add("*" + SlackText.line(section.heading(), 100) + "*");
        }
        int line = Math.min(LONGEST_LINE, longest / 2);
        section.lines().forEach(one -> lines.add(SlackText.line(one, line)));
        Lines.section(lines, texts, longest).ifPresent(blocks::add);
      }
      blocks.addAll(last);
      if (SlackMessage.length(blocks) <= SlackMessage.LONGEST_BLOCKS || longest < 150) {
        return blocks;
      }
    }
  }

  /** The button opens the whole approval request: nobody approves what was not shown. */
  private List<Block> questions(IncidentView view) {
    return view.runs().stream()
        .filter(IncidentRun::open)
        .flatMap(
            run ->
                run.waits().stream()
                    .<Block>map(
                        asked ->
                            Block.Row.of(
                                SlackText.line(run.title(), 80)
                                    + "\n"
                                    + SlackText.line(asked.prompt().in(language), 200),
                                Block.Button.of(
                                        texts.text("button." + asked.kind()),
                                        RunButtons.DETAILS,
                                        run.id())
                                    .primary())))
        .toList();
  }

  private static List<String> words(IncidentView view) {
    if (view.closed().isPresent()) {
      return view.signature().isPresent()
          ? List.of("summary", "more")
          : List.of("field", "todo", "sign", "summary", "more");
    }
    List<String> words = new ArrayList<>();
    if (view.handOver().isPresent()) {
      words.add("take");
    }
    if (view.unconfirmed()
        || view.commander().isEmpty()
        || (!view.calls().isEmpty() && view.handOver().isEmpty())) {
      words.add("acknowledge");
    }
    words.addAll(List.of("news", "severity", "phase", "hand-over"));
    if (!view.phase().active()) {
      words.add("close");
    }
    words.addAll(List.of("summary", "more"));
    return words;
  }

  /** A message of its own: Slack tells nobody of one that is edited. */
  public SlackMessage notice(IncidentView view, IncidentNotice notice, List<String> users) {
    List<String> all = users.stream().map(user -> "<@" + user + ">").toList();
    String mentions = String.join(" ", Lines.first(all, MOST_MENTIONS, texts));
    String text =
        SlackText.lines(IncidentWords.notice(view, notice, language, zone), LONGEST_NOTICE);
    List<Block> blocks = new ArrayList<>();
    if (!mentions.isEmpty()) {
      blocks.add(Block.Section.of(mentions));
    }
    blocks.add(Block.Section.of(text));
    List<String> words =
        switch (notice.kind()) {
          case CALL -> List.of("acknowledge", "summary");
          case CALL_TO_COMMAND -> List.of("take", "summary");
          case NEWS_DUE -> List.of("news");
          case OUTSIDE_NEWS_DUE -> List.of("outside-news");
          case DUTY_DUE -> List.of("reported", "waive");
          case TODO_DUE -> List.of("todo-done");
          case CALL_OVER, LOGGED -> List.of();
        };
    if (!words.isEmpty()) {
      blocks.add(
          new Block.Actions("notice", words.stream().map(word -> button(view, word)).toList()));
    }
    return SlackMessage.of((mentions + " " + text).strip(), blocks);
  }

  /** For the usual channel: where to go. */
  public SlackMessage pointer(IncidentView view, String channel) {
    String text =
        texts.text("pointer", SlackText.line(topic(view), LONGEST_LINE), "<#" + channel + ">");
    return SlackMessage.of(
        text,
        List.of(
            Block.Section.of(SlackText.line(topic(view), LONGEST_LINE)),
            Block.Section.of(texts.text("pointer.channel", "<#" + channel + ">"))));
  }

  /** Not escaped. */
  public String topic(IncidentView view) {
    return texts.text(
        view.opening().drill() ? "topic.training" : "topic", view.id(), view.opening().title());
  }

  /** Asks for what the word needs, or does it at once. */
  public Block.Button button(IncidentView view, String word) {
    Block.Button button = Block.Button.of(label(word), IncidentButtons.of(word), view.id());
    return word.equals("acknowledge") || word.equals("take") ? button.primary() : button;
  }

  /** What a word is called on its button. */
  public String label(String word) {
    return texts.text("button." + word);
  }
}
