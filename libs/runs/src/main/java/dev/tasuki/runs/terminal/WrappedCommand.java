package dev.tasuki.runs.terminal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A command of {@code tasuki} on several lines, which a shell reads as it reads the one line. */
final class WrappedCommand {
  private static final String WORD = "(?:\\\\.|'[^']*'|[^ ])++";

  /** A word, or {@code -p} with its parameter. */
  private static final Pattern WORDS = Pattern.compile("(?:-p )?" + WORD);

  /** At the beginning of a line or of a column; what follows it after two blanks is a remark. */
  private static final Pattern COMMAND =
      Pattern.compile("(?<=^| {2})(?:\\S*/)?tasuki(?= [a-z])(?: " + WORD + ")++");

  private static final Pattern CHARACTER = Pattern.compile("\\X");

  private final StringBuilder text = new StringBuilder();
  private final String indent;

  /** The usable line width, which excludes two columns for the line continuation. */
  private final int room;

  private int used;

  private WrappedCommand(String indent, int columns) {
    this.indent = indent;
    this.room = columns - 2;
  }

  /** Empty if the line has no command. */
  static Optional<String> of(String line, String indent, int columns) {
    Matcher command = COMMAND.matcher(line);
    if (!command.find()) {
      return Optional.empty();
    }
    WrappedCommand wrapped = new WrappedCommand(indent, columns);
    String label = line.substring(0, command.start());
    if (WrappedText.width(label) <= indent.length()) {
      wrapped.write(label);
    } else {
      wrapped.newLine(
          label.isBlank() ? "" : WrappedText.of(label.stripTrailing(), columns) + "\n", indent);
    }
    Matcher word = WORDS.matcher(command.group());
    while (word.find()) {
      wrapped.word(word.group(), word.start() == 0);
    }
    String remark = line.substring(command.end()).strip();
    return Optional.of(
        wrapped.text + (remark.isEmpty() ? "" : "\n" + WrappedText.of(indent + remark, columns)));
  }

  private void word(String word, boolean first) {
    if (!first && used + 1 + TerminalText.width(word) > room) {
      newLine(" \\\n", indent);
    } else if (!first) {
      write(" ");
    }
    // In $'…' an escape has several characters, which must stay together.
    if (used + TerminalText.width(word) <= room || word.contains("$'")) {
      write(word);
    } else {
      split(word);
    }
  }

  /** A shell joins the parts of a word only if the next line has no indent. */
  private void split(String word) {
    boolean quoted = false;
    boolean escaped = false;
    Matcher characters = CHARACTER.matcher(word);
    while (characters.find()) {
      String character = characters.group();
      boolean escapes = !quoted && !escaped && character.equals("\\");
      if (!escaped && used + TerminalText.width(character) + (escapes ? 1 : 0) > room) {
        newLine(quoted ? "'\\\n" : "\\\n", quoted ? "'" : "");
      }
      write(character);
      quoted ^= !escaped && character.equals("'");
      escaped = escapes;
    }
  }

  private void newLine(String end, String beginning) {
    text.append(end);
    used = 0;
    write(beginning);
  }

  private void write(String part) {
    text.append(part);
    used += WrappedText.width(part);
  }
}
