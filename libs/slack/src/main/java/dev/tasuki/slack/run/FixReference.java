package dev.tasuki.slack.run;

import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.values.json.Json;
import java.util.List;

/**
 * One fix that a run offers, as a button carries it. It gives no right.
 *
 * @param number of the {@link FixOffer}
 */
public record FixReference(String run, int number) {
  /** Each has a block of its own, because Slack takes the name of a button once in a block. */
  public Block button(String label) {
    String value = Json.write(this);
    return new Block.Actions(
        Json.digestOfText(value), List.of(Block.Button.of(label, RunButtons.FIX, value).primary()));
  }
}
