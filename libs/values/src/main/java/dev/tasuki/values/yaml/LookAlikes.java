package dev.tasuki.values.yaml;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds characters that only look like YAML or expression syntax: full-width forms from Japanese
 * input methods, and the quotes and spaces of word processors.
 */
public final class LookAlikes {
  private static final String SPACES = "[\\u00A0\\u2000-\\u200B\\u202F\\u205F\\u3000\\p{Cf}]";
  private static final String BEGIN = "^ *(?:- +)*";
  private static final String KEY = "[A-Za-z0-9_.-]+";

  /**
   * Patterns for look-alikes in the structural positions of a line. Group 1 is the wrong character.
   */
  private static final List<Pattern> STRUCTURE =
      List.of(
          Pattern.compile(BEGIN + "(" + SPACES + ")"),
          Pattern.compile(BEGIN + "([－‐‑‒–—−ー・])(?=$| |" + SPACES + ")"),
          Pattern.compile("^ *-(" + SPACES + ")"),
          Pattern.compile(BEGIN + KEY + " *(：)"),
          Pattern.compile(BEGIN + KEY + "(" + SPACES + ") *[:：]"),
          Pattern.compile(BEGIN + KEY + ":(" + SPACES + ")"),
          Pattern.compile(BEGIN + "(?:" + KEY + ": +)?([｛［“”「『‘’＂＇])"),
          Pattern.compile("[{,] *" + KEY + " *(：)"),
          Pattern.compile("[{,] *" + KEY + ":(" + SPACES + ")"),
          Pattern.compile("([，、])(?= *" + KEY + " *[:：])"),
          Pattern.compile("([｝］])(?= *(?:$|[,}\\]]))"));

  private static final Pattern INDENTED_KEY =
      Pattern.compile("^ *(" + SPACES + ")[^A-Za-z0-9]*" + KEY + " *[:：](?: .*)?$");

  /** Patterns for look-alikes in names, numbers and keywords. */
  private static final List<Pattern> WORDS =
      List.of(Pattern.compile("(" + SPACES + ") *$"), Pattern.compile("([０-９Ａ-Ｚａ-ｚ＠－．／\\p{Cf}])"));

  private static final Pattern SIGNS = Pattern.compile("([！-～“”‘’「」『』、。–—−￥‐‑‒]|" + SPACES + ")");

  private static final Map<Integer, String> OTHERS =
      Map.ofEntries(
          Map.entry((int) '“', "\""),
          Map.entry((int) '”', "\""),
          Map.entry((int) '「', "\""),
          Map.entry((int) '」', "\""),
          Map.entry((int) '『', "\""),
          Map.entry((int) '』', "\""),
          Map.entry((int) '‘', "'"),
          Map.entry((int) '’', "'"),
          Map.entry((int) '、', ","),
          Map.entry((int) '。', "."),
          Map.entry((int) '￥', "\\"),
          Map.entry((int) '–', "-"),
          Map.entry((int) '—', "-"),
          Map.entry((int) '−', "-"),
          Map.entry((int) '‐', "-"),
          Map.entry((int) '‑', "-"),
          Map.entry((int) '‒', "-"),
          Map.entry((int) 'ー', "-"),
          Map.entry((int) '・', "-"));

  private LookAlikes() {}

  /**
   * A sign that is not what it looks like.
   *
   * @param at in {@code char}s
   */
  public record Sign(int at, int character) {
    /** As it is named in a message. */
    public Text name() {
      return switch (character) {
        case 0x00A0 -> Text.of("sign.nobreak");
        case 0x3000 -> Text.of("sign.wide");
        default ->
            Character.isSpaceChar(character) || Character.getType(character) == Character.FORMAT
                ? Text.of("sign.invisible", "%04X".formatted(character))
                : Text.of("subject.quoted", Character.toString(character));
      };
    }

    /** What to write. */
    public Text correction() {
      if (Character.getType(character) == Character.FORMAT) {
        return Text.of("sign.delete.hint");
      }
      boolean fullWidth = character >= 0xFF01 && character <= 0xFF5E;
      String right =
          fullWidth ? Character.toString(character - 0xFEE0) : OTHERS.getOrDefault(character, " ");
      return switch (right) {
        case " " -> Text.of("sign.space.hint");
        case ":" -> Text.of("sign.colon.hint");
        case "\"", "'" -> Text.of("sign.plain-quote.hint", right);
        default -> Text.of("sign.half-width.hint", right);
      };
    }
  }

  /** Where a line of YAML is built with such a sign. */
  static Optional<Sign> inStructure(String line) {
    return first(STRUCTURE, withoutQuoted(line));
  }

  /** Finds a look-alike space before a key, which YAML does not treat as indentation. */
  static Optional<Sign> beforeKey(String line) {
    return first(List.of(INDENTED_KEY), line);
  }

  /** In a word of a line: there, or as a part of it. */
  static Optional<Sign> inWord(String word) {
    return first(WORDS, word);
  }

  /** In an expression, outside quotes, where no such sign means anything. */
  public static Optional<Sign> inExpression(String expression) {
    return first(List.of(SIGNS), withoutQuoted(expression));
  }

  private static Optional<Sign> first(List<Pattern> patterns, String text) {
    for (Pattern pattern : patterns) {
      Matcher matcher = pattern.matcher(text);
      if (matcher.find()) {
        return Optional.of(new Sign(matcher.start(1), text.codePointAt(matcher.start(1))));
      }
    }
    return Optional.empty();
  }

  /** The text with a letter for each character between quotes. */
  private static String withoutQuoted(String text) {
    StringBuilder bare = new StringBuilder(text);
    int at = 0;
    while (at < text.length()) {
      char quote = text.charAt(at);
      int end = quote == '"' || quote == '\'' ? QuotedText.end(text, at) : at;
      for (int i = at + 1; i < end; i++) {
        bare.setCharAt(i, 'x');
      }
      at = end + 1;
    }
    return bare.toString();
  }
}
