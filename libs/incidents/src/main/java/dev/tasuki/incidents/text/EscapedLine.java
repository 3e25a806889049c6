package dev.tasuki.incidents.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of text as Markdown that shows just that text. Users also read the file as it is, so only
 * what could become markup gets a backslash, and an address stands as code, which makes no link.
 */
final class EscapedLine {
  private static final String ADDRESS =
      "(?<address>(?:(?<![a-zA-Z])[a-zA-Z]+://|\\bwww\\.)[!#-&*-;=?-Z\\\\^_a-z|~]*[\\w/=])";

  private static final String MARKUP =
      String.join(
          "|",
          "[\\\\`*]",
          // Not within a word.
          "(?<![\\p{L}\\p{N}])_|_(?![\\p{L}\\p{N}])",
          // What makes a link, a footnote, a tag or an entity of what stands around it.
          "\\](?=\\()|\\[(?=\\^)|<(?![ =])|&(?=#?\\w+;)",
          // These come in pairs.
          "~(?=.*~)|\\$(?=.*\\$)",
          // What begins a block, or ends a heading.
          "^[-+#>\\[]|(?<=^[0-9]{1,9})[.)](?= |$)|#$");

  private static final Pattern EITHER = Pattern.compile(ADDRESS + "|" + MARKUP);

  private EscapedLine() {}

  static String of(String line) {
    return EITHER
        .matcher(line)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group("address") == null ? "\\" + found.group() : "`" + found.group() + "`"));
  }
}
