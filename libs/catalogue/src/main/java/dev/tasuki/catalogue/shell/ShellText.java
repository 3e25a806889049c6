package dev.tasuki.catalogue.shell;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A text for bash, which may be incomplete: its tokens, and how each character is quoted. */
public final class ShellText {
  private final String text;
  private final ShellReader reader;
  private final List<ShellToken> tokens;

  /**
   * A here-document whose delimiter is quoted.
   *
   * @param from where the delimiter begins, with its quotes; {@code to} is where it ends
   * @param body where the text begins; {@code end} is where it ends
   */
  public record LiteralDocument(int from, int to, String delimiter, int body, int end) {}

  /**
   * Reads a text.
   *
   * @param standIns finds what stands for a value, and is read as a part of a word whatever
   *     characters it has
   */
  public ShellText(String text, Pattern standIns) {
    this.text = text;
    reader =
        new ShellReader(
            standIns.matcher(text).replaceAll(found -> "_".repeat(found.group().length())), true);
    tokens = reader.allTokens();
  }

  public List<ShellToken> tokens() {
    return tokens;
  }

  public Quoting at(int position) {
    return reader.marks.at(position);
  }

  /** Whether a quote or a bracket is not closed. */
  public boolean isUnclosed() {
    return reader.isUnclear();
  }

  /** The delimiter of the first here-document that has not ended. */
  public Optional<String> openDocument() {
    return reader.openDocument();
  }

  public List<LiteralDocument> literalDocuments() {
    return List.copyOf(reader.literalDocuments);
  }

  /** A part of the text without the quotes and backslashes that a shell would remove. */
  public String unquoted(int from, int to) {
    StringBuilder value = new StringBuilder();
    for (int i = from; i < to; i++) {
      if (!reader.marks.removed.get(i)) {
        value.append(text.charAt(i));
      }
    }
    return value.toString();
  }

  /** The words of a single command; empty if the text has an operator or a substitution. */
  public Optional<List<String>> words() {
    boolean plain =
        tokens.stream().allMatch(token -> token.kind() == ShellToken.Kind.WORD)
            && reader.marks.nested.isEmpty();
    return plain && !isUnclosed()
        ? Optional.of(tokens.stream().map(word -> unquoted(word.from(), word.to())).toList())
        : Optional.empty();
  }

  /** The first comment, without its {@code #}. */
  public Optional<String> comment() {
    for (int i = 0; i < text.length(); i++) {
      if (at(i) == Quoting.COMMENT) {
        return Optional.of(text.substring(i + 1).lines().findFirst().orElse(""));
      }
    }
    return Optional.empty();
  }

  /** The text with {@code _} for each character that is no code, and spaces for comments. */
  public String code() {
    return hiding(false);
  }

  /** The same, also without what stands in parentheses and backquotes. */
  public String outerCode() {
    return hiding(true);
  }

  private String hiding(boolean inner) {
    StringBuilder shown = new StringBuilder(text);
    for (int i = 0; i < text.length(); i++) {
      boolean joinsLines = text.startsWith("\\\n", at(i) == Quoting.ESCAPED ? i - 1 : i);
      if (inner && reader.marks.nested.get(i)) {
        shown.setCharAt(i, '_');
      } else if (at(i) == Quoting.COMMENT || joinsLines) {
        shown.setCharAt(i, ' ');
      } else if (at(i) != Quoting.CODE) {
        shown.setCharAt(i, '_');
      }
    }
    return shown.toString();
  }
}
