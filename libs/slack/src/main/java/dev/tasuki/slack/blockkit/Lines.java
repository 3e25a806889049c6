package dev.tasuki.slack.blockkit;

import dev.tasuki.values.message.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Puts whole lines into one section; says how many did not fit. */
public final class Lines {
  private static final int RESERVE = 100;

  private Lines() {}

  /** Of lines that are safe already, each shorter than a section; empty if there are none. */
  public static Optional<Block> section(List<String> lines, Messages messages) {
    return section(lines, messages, Block.Section.LONGEST);
  }

  /** The same, of at most so many characters. */
  public static Optional<Block> section(List<String> lines, Messages messages, int longest) {
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    StringBuilder text = new StringBuilder();
    int shown = 0;
    for (String line : lines) {
      if (text.length() + line.length() + 1 > longest - RESERVE) {
        break;
      }
      text.append(shown == 0 ? "" : "\n").append(line);
      shown++;
    }
    if (shown < lines.size()) {
      text.append('\n').append(messages.text("more", Integer.toString(lines.size() - shown)));
    }
    return Optional.of(Block.Section.of(text.toString()));
  }

  /** All the lines, in as many sections as they need. */
  public static List<Block> sections(List<String> lines) {
    List<Block> blocks = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    for (String line : lines) {
      if (!text.isEmpty() && text.length() + line.length() >= Block.Section.LONGEST) {
        blocks.add(Block.Section.of(text.toString()));
        text.setLength(0);
      }
      text.append(text.isEmpty() ? "" : "\n").append(line);
    }
    if (!text.isEmpty()) {
      blocks.add(Block.Section.of(text.toString()));
    }
    return blocks;
  }

  /** The first {@code most} lines, and then one that counts the rest, if there is any. */
  public static List<String> first(List<String> lines, int most, Messages messages) {
    return first(lines, most, messages, more -> more);
  }

  /** The same for blocks. */
  public static List<Block> firstBlocks(List<Block> blocks, int most, Messages messages) {
    return first(blocks, most, messages, Block.Context::of);
  }

  private static <T> List<T> first(
      List<T> all, int most, Messages messages, Function<String, T> note) {
    if (all.size() <= most) {
      return all;
    }
    List<T> shown = new ArrayList<>(all.subList(0, most));
    shown.add(note.apply(messages.text("more", Integer.toString(all.size() - most))));
    return shown;
  }
}
