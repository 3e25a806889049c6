package dev.tasuki.slack.run;

import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import java.util.List;

/**
 * One fix that a run offers, as a button carries it. It gives no right.
 *
 * @param number of the {@link FixOffer}
 */
public record FixReference(String run, int number) {
  private static final int LONGEST = 900;

  /**
   * The button of an offer, or why it has none. Slack takes the name of a button once in a block.
   */
  public static Block block(String run, FixOffer offer) {
    if (offer.unavailable().isPresent()) {
      return Block.Section.of(
          "*"
              + SlackText.line(offer.label(), LONGEST)
              + "*\n"
              + SlackText.line(offer.unavailable().get(), LONGEST)
              + offer.remedy().map(it -> "\n" + SlackText.code(it, LONGEST)).orElse(""));
    }
    String value = Json.write(new FixReference(run, offer.number()));
    return new Block.Actions(
        Json.digestOfText(value),
        List.of(Block.Button.of(offer.label(), RunButtons.FIX, value).primary()));
  }
}
