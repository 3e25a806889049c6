package dev.tasuki.slack.blockkit;

import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Puts whole lines into one section; says how many did not fit. */
public final class Lines {
  private static final int RESERVE = 100;

  private Lines() {}

  /** Of lines that are safe already, each shorter than a section; empty if there are none. */
  public static Optional<Block> section(List<String> lines, Locale language) {
    return section(lines, language, Block.Section.LONGEST);
  }

  /** The same, of at most so many characters. */
  public static Optional<Block> section(List<String> lines, Locale language, int longest) {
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
      text.append('\n')
          .append(Text.of("chat.more", Integer.toString(lines.size() - shown)).in(language));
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
  public static List<String> first(List<String> lines, int most, Locale language) {
    return first(lines, most, language, more -> more);
  }

  /** The same for blocks. */
  public static List<Block> firstBlocks(List<Block> blocks, int most, Locale language) {
    return first(blocks, most, language, Block.Context::of);
  }

  private static <T> List<T> first(
      List<T> all, int most, Locale language, Function<String, T> note) {
    if (all.size() <= most) {
      return all;
    }
    List<T> shown = new ArrayList<>(all.subList(0, most));
    shown.add(note.apply(Text.of("chat.more", Integer.toString(all.size() - most)).in(language)));
    return shown;
  }
}
