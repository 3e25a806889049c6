package dev.tasuki.slack.run;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.DiffLine;
import dev.tasuki.runs.view.asked.Losses;
import dev.tasuki.runs.view.asked.PreviewCard;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Lays out {@link PreviewCards}.
 *
 * @param page the address of the run's page
 * @param inWindow whether there is room for long texts, and other previews may stand beside these
 */
public record PreviewBlocks(
    PreviewCards previews, RunView view, String page, Locale language, boolean inWindow) {
  /** The beginning of the ids of those blocks that stay when an approval request closes. */
  public static final String KEPT = "preview:";

  private static final int LONGEST = 300;
  private static final int LONGEST_NAME = 220;
  private static final int MOST_CARDS = 3;

  /** More lines would push the buttons too far down the channel. */
  private static final int MOST_LINES = 30;

  /** For the notes that say what is left out, and for the JSON around a text. */
  private static final int RESERVE = 500;

  /** For a notification. */
  Optional<String> lossesInALine() {
    return previews.losses().map(it -> "⚠ " + SlackText.line(it.plain(), 2 * LONGEST));
  }

  Optional<Block> losses() {
    return previews.losses().map(it -> kept("losses", lines(it)));
  }

  private static List<String> lines(Losses losses) {
    List<String> lines = new ArrayList<>(List.of("⚠ *" + losses.label() + "*"));
    losses.names().forEach(name -> lines.add("• " + SlackText.code(name, LONGEST_NAME)));
    if (!losses.rest().isEmpty()) {
      lines.add(losses.rest());
    }
    return lines;
  }

  /**
   * The summary and as much of the text as fits, for as many previews as fit.
   *
   * @param room for the JSON of the blocks; the first preview's summary is shown in any case
   */
  List<Block> cards(int room) {
    List<Block> blocks = new ArrayList<>();
    int wanted = Math.min(MOST_CARDS, previews.cards().size());
    int shown = 0;
    while (shown < wanted) {
      int share = (room - SlackMessage.length(blocks)) / (wanted - shown);
      List<Block> own = card(previews.cards().get(shown), shown, share);
      if (shown > 0 && SlackMessage.length(blocks) + SlackMessage.length(own) > room) {
        break;
      }
      blocks.addAll(own);
      shown++;
    }
    if (shown < previews.cards().size()) {
      blocks.add(
          Block.Section.of(
              Text.of(
                      "asked.preview.more",
                      previews.cards().size() - shown,
                      whole(Optional.empty()))
                  .in(language)));
    }
    return blocks;
  }

  private List<Block> card(PreviewCard card, int number, int room) {
    List<String> head = new ArrayList<>(List.of("*" + SlackText.line(card.title(), LONGEST) + "*"));
    card.caution().forEach(it -> head.add("⚠ " + it));
    card.facts().forEach(it -> head.add(SlackText.line(it, LONGEST)));
    List<Block> blocks = new ArrayList<>(List.of(kept(Integer.toString(number), head)));
    List<String> text = beginning(card, room - RESERVE - SlackMessage.length(blocks));
    if (!text.isEmpty()) {
      blocks.add(Block.RichText.preformatted(String.join("\n", text)));
    }
    if (card.truncated() || text.size() < card.lines().size()) {
      String key = text.isEmpty() ? "asked.preview.elsewhere" : "asked.preview.cut";
      blocks.add(Block.Section.of(Text.of(key, whole(card.whole())).in(language)));
    }
    return blocks;
  }

  /** Whole lines only, because a part of a name could pass for another name. */
  private List<String> beginning(PreviewCard card, int room) {
    List<String> lines = new ArrayList<>();
    int left = room;
    for (DiffLine line : card.lines()) {
      left -= Json.write(line.text()).length();
      if (left < 0 || (!inWindow && lines.size() == MOST_LINES)) {
        break;
      }
      lines.add(line.text());
    }
    return lines;
  }

  /** A link to this text or to all of them, or without a console the command that prints them. */
  private String whole(Optional<String> digits) {
    if (!page.endsWith(ConsoleLinks.runPath(view.id()))) {
      return SlackText.code("tasuki show " + view.id() + " --preview", LONGEST);
    }
    return SlackText.link(
        page + digits.map(it -> ConsoleLinks.PREVIEWS + it).orElse(""),
        Text.of(digits.isPresent() ? "asked.preview.open" : "chat.run.open").in(language));
  }

  /** Slack takes an id once, so the blocks of a window have none. */
  private Block kept(String name, List<String> lines) {
    String text = String.join("\n", lines);
    return inWindow ? Block.Section.of(text) : Block.Named.section(KEPT + name, text);
  }
}
