package dev.tasuki.slack.incident;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.report.IncidentReport;
import dev.tasuki.incidents.report.ReportText;
import dev.tasuki.incidents.text.IncidentSummary;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The card of an incident, and its notices. */
public final class IncidentMessages {
  private static final int LONGEST_LINE = 400;
  private static final int LONGEST_NOTICE = 2_500;
  private static final int MOST_APPROVAL_REQUESTS = 5;
  private static final int MOST_MENTIONS = 100;

  /**
   * The maximum number of report blocks in a modal. Slack allows 100 blocks, and documents no size
   * limit.
   */
  private static final int MOST_REPORT_BLOCKS = 80;

  private static final int LONGEST_REPORT = 40_000;

  private final Locale language;
  private final ZoneId zone;
  private final ConsoleLinks console;

  /** Slack shows each reader the times in their own zone, as in the messages of runs. */
  private final Wording words;

  public IncidentMessages(Locale language, TasukiConfiguration configuration) {
    this.language = language;
    this.zone = configuration.zone();
    this.console = ConsoleLinks.of(configuration);
    this.words = Wording.withInstants(language, zone);
  }

  /** How it stands, what needs somebody, and a button for what can be done next. */
  public SlackMessage card(IncidentView view, Instant now) {
    return SlackMessage.of(
        SlackText.line(IncidentText.of(view, now, words).headline(), LONGEST_LINE),
        cardBlocks(view, now).blocks(buttons(view)));
  }

  private IncidentCardBlocks cardBlocks(IncidentView view, Instant now) {
    return new IncidentCardBlocks(view, now, language, words, console);
  }

  private Block buttons(IncidentView view) {
    return new Block.Actions(
        "incident", words(view).stream().map(word -> button(view, word)).toList());
  }

  /** All of how it stands, with the buttons of the card, for a window. */
  public List<Block> details(IncidentView view, Instant now) {
    List<Block> last = new ArrayList<>(cardBlocks(view, now).waits(MOST_APPROVAL_REQUESTS));
    last.add(buttons(view));
    IncidentText text = IncidentText.of(view, now, words);
    return blocks(
        new IncidentText(
            text.headline(),
            text.sections().stream()
                .filter(it -> !it.heading().equals(words.text("incidents.waiting")))
                .toList()),
        last);
  }

  /** All of how it stands, for a window that has buttons of its own. */
  public List<Block> status(IncidentView view, Instant now) {
    return blocks(IncidentText.of(view, now, words), List.of());
  }

  public List<Block> summary(IncidentView view, Instant now) {
    return blocks(IncidentSummary.of(view, now, words), List.of());
  }

  /** The report as it would be signed. Only the end of a very long appendix is left out. */
  public List<Block> report(IncidentView view) {
    IncidentText report = ReportText.of(IncidentReport.of(view), language, zone);
    List<Block> all = new ArrayList<>(List.of(Block.Header.of(report.headline())));
    for (IncidentText.Section section : report.sections()) {
      all.addAll(
          Lines.sections(
              Stream.concat(
                      Stream.of("*" + SlackText.line(section.heading(), 100) + "*"),
                      section.lines().stream().map(line -> SlackText.line(line, LONGEST_NOTICE)))
                  .toList()));
    }
    List<Block> shown = new ArrayList<>();
    int room = LONGEST_REPORT;
    for (Block block : all) {
      room -= SlackMessage.length(List.of(block));
      if (room < 0 || shown.size() == MOST_REPORT_BLOCKS) {
        shown.add(Block.Section.of(Text.of("chat.incident.report.cut").in(language)));
        break;
      }
      shown.add(block);
    }
    shown.add(
        Block.Context.of(
            console
                .report(view.id())
                .map(address ->
                    SlackText.link(address, Text.of("chat.incident.report.open").in(language)))
                .orElse(
                    Text.of(
                            "chat.incident.report.pdf",
                            SlackText.code(
                                "tasuki incident report " + view.id() + " --pdf FILE", 200))
                        .in(language))));
    return shown;
  }

  /** A text above other blocks. Its sections are cut until Slack takes the whole as a message. */
  private List<Block> blocks(IncidentText text, List<Block> last) {
    for (int longest = Block.Section.LONGEST; ; longest = longest * 3 / 4) {
      List<Block> blocks = new ArrayList<>(List.of(Block.Header.of(text.headline())));
      for (IncidentText.Section section : text.sections()) {
        List<String> lines = new ArrayList<>();
        if (!section.heading().isEmpty()) {
          lines.add("*" + SlackText.line(section.heading(), 100) + "*");
        }
        int line = Math.min(LONGEST_LINE, longest / 2);
        section
            .lines()
            .forEach(one -> lines.add(SlackText.dated(SlackText.line(one, line), 2 * line)));
        Lines.section(lines, language, longest).ifPresent(blocks::add);
      }
      blocks.addAll(last);
      if (SlackMessage.length(blocks) <= SlackMessage.LONGEST_BLOCKS || longest < 150) {
        return blocks;
      }
    }
  }

  private static List<String> words(IncidentView view) {
    if (view.closed().isPresent()) {
      return view.signature().isPresent()
          ? List.of("report", "summary", "more")
          : List.of("field", "todo", "report", "sign", "more");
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
    words.addAll(
        view.phase().active()
            ? List.of("news", "severity", "phase")
            : List.of("news", "report", "close"));
    words.addAll(List.of("summary", "more"));
    return words;
  }

  /** A message of its own: Slack tells nobody of one that is edited. */
  public SlackMessage notice(IncidentView view, IncidentNotice notice, List<String> users) {
    List<String> all = users.stream().map(user -> "<@" + user + ">").toList();
    String mentions = String.join(" ", Lines.first(all, MOST_MENTIONS, language));
    String said =
        IncidentWords.notice(view, notice, language, at -> words.text("incidents.plain", at));
    String text = SlackText.dated(SlackText.lines(said, LONGEST_NOTICE), Block.Section.LONGEST);
    List<Block> blocks = new ArrayList<>();
    if (!mentions.isEmpty()) {
      blocks.add(Block.Section.of(mentions));
    }
    blocks.add(Block.Section.of(text));
    List<String> offered =
        switch (notice.kind()) {
          case CALL -> List.of("acknowledge", "summary");
          case CALL_TO_COMMAND -> List.of("take", "summary");
          case NEWS_DUE -> List.of("news");
          case OUTSIDE_NEWS_DUE -> List.of("outside-news");
          case DUTY_DUE -> List.of("reported", "waive");
          case TODO_DUE -> List.of("todo-done");
          case CALL_OVER, LOGGED -> List.of();
        };
    if (!offered.isEmpty()) {
      blocks.add(
          new Block.Actions("notice", offered.stream().map(word -> button(view, word)).toList()));
      open(view).ifPresent(blocks::add);
    }
    return SlackMessage.of((mentions + " " + text).strip(), blocks);
  }

  private Optional<Block> open(IncidentView view) {
    return console
        .incident(view.id())
        .map(address ->
            Block.Context.of(SlackText.link(address, Text.of("chat.incident.open").in(language))));
  }

  /** For the usual channel: where to go. */
  public SlackMessage pointer(IncidentView view, String channel) {
    String text =
        Text.of(
                "chat.incident.pointer",
                SlackText.line(topic(view), LONGEST_LINE),
                "<#" + channel + ">")
            .in(language);
    return SlackMessage.of(
        text,
        List.of(
            Block.Section.of(SlackText.line(topic(view), LONGEST_LINE)),
            Block.Section.of(
                Text.of("chat.incident.pointer.channel", "<#" + channel + ">").in(language))));
  }

  /** Not escaped. */
  public String topic(IncidentView view) {
    return Text.of(
            view.opening().drill() ? "chat.incident.topic.training" : "chat.incident.topic",
            view.id(),
            view.opening().title())
        .in(language);
  }

  /** Asks for what the word needs, or does it at once. */
  public Block.Button button(IncidentView view, String word) {
    Block.Button button = Block.Button.of(label(word), IncidentButtons.of(word), view.id());
    return word.equals("acknowledge") || word.equals("take") ? button.primary() : button;
  }

  /** What a word is called on its button. */
  public String label(String word) {
    return Text.of("chat.incident.button." + word).in(language);
  }
}
