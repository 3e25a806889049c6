package dev.tasuki.slack.run;

import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lays out scripts. Half a script would mislead, so a listing is shown whole or not at all. */
public final class ScriptBlocks {
  private static final int MOST_BLOCKS = 20;
  private static final int LONGEST_LABEL = 300;

  private ScriptBlocks() {}

  /**
   * As much as fits, and a warning if that is not all.
   *
   * @param room for the JSON of the blocks, without the warning
   * @param elsewhere markup that says where everything can be read
   */
  public static List<Block> of(
      List<ScriptCard> cards, int room, String elsewhere, Locale language) {
    List<Block> blocks = new ArrayList<>();
    boolean complete = true;
    for (ScriptCard card : cards) {
      if (!add(
          blocks,
          Block.Section.of("*" + SlackText.line(card.title(), LONGEST_LABEL) + "*"),
          room)) {
        complete = false;
        break;
      }
      for (ScriptCard.Listing listing : card.listings()) {
        if (!add(blocks, Block.RichText.listing(listing.label(), listing.text()), room)) {
          complete = false;
          String omitted =
              Text.of("asked.script.omitted", SlackText.line(listing.label(), LONGEST_LABEL))
                  .in(language);
          var _ = add(blocks, Block.Section.of(omitted), room);
        }
      }
    }
    if (!complete) {
      blocks.add(
          Block.Section.of("⚠ " + Text.of("asked.script.incomplete", elsewhere).in(language)));
    }
    return blocks;
  }

  private static boolean add(List<Block> blocks, Block block, int room) {
    return blocks.size() < MOST_BLOCKS
        && SlackMessage.length(blocks) + SlackMessage.length(List.of(block)) <= room
        && blocks.add(block);
  }
}
