package dev.tasuki.slack.blockkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.json.Json;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.List;

/**
 * What a message shows.
 *
 * @param text for notifications, screen readers and old clients; escaped, at most 4,000 characters
 * @param blocks as JSON, at most 50; empty for a message of text alone, shown as it is written
 */
public record SlackMessage(String text, String blocks) {
  public static final int LONGEST_TEXT = 4000;
  private static final int MOST_BLOCKS = 50;

  /**
   * The maximum text size for {@code chat.update}. Slack documents it in characters, but counts
   * UTF-8 bytes.
   */
  private static final int UPDATE_BYTES = 4000;

  /** Slack refuses a message whose blocks have about 13,000 characters together. */
  public static final int LONGEST_BLOCKS = 10_000;

  public static SlackMessage of(String text, List<Block> blocks) {
    if (blocks.size() > MOST_BLOCKS) {
      throw new IllegalArgumentException(
          blocks.size() + " blocks; Slack takes " + MOST_BLOCKS + " in a message");
    }
    return new SlackMessage(SlackText.shown(text), Json.write(blocks));
  }

  /** What blocks count for {@link #LONGEST_BLOCKS}: all that is sent, since Slack does not say. */
  public static int length(List<Block> blocks) {
    return Json.write(blocks).length();
  }

  public static SlackMessage ofText(String data) {
    return new SlackMessage(SlackText.shown(SlackText.lines(data, LONGEST_TEXT)), "");
  }

  /** The same with a line in front of all else, which is safe already. */
  public SlackMessage marked(String mark, Block first) {
    int room = LONGEST_TEXT - mark.length() - 1;
    return new SlackMessage(
        mark + " " + (text.length() <= room ? text : within(room)),
        blocks.length() <= "[]".length()
            ? blocks
            : "[" + Json.write(first) + "," + blocks.substring(1));
  }

  /** Equal for messages that show the same. */
  public String digest() {
    return Json.digest(this).substring("sha256:".length()).substring(0, 16);
  }

  /** The text alone, for when Slack refuses the blocks. */
  public SlackMessage withoutBlocks(String hint) {
    String last = "\n" + hint;
    return new SlackMessage(within(UPDATE_BYTES - last.getBytes(UTF_8).length) + last, "[]");
  }

  /** As much of the text as an update of a message may have. */
  public String textOfUpdate() {
    return within(UPDATE_BYTES);
  }

  /** Never ends in half of a character, an escape, a link or a date. */
  private String within(int bytes) {
    if (text.getBytes(UTF_8).length <= bytes) {
      return text;
    }
    CharBuffer read = CharBuffer.wrap(text);
    UTF_8.newEncoder().encode(read, ByteBuffer.allocate(bytes - "…".getBytes(UTF_8).length), true);
    return text.substring(0, read.position()).replaceFirst("(<[^>]*|&[a-z]*)\\z", "") + "…";
  }
}
