package dev.tasuki.starter.text;

import dev.tasuki.values.message.Text;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Commands without what a chat or a keyboard has made of them.
 *
 * @param doubts each reading that was not certain, which the proposer must see
 */
public record PastedText(String text, List<Text> doubts) {
  /** Slack's links and mentions, and the three characters that it escapes. */
  private static final Pattern MARKUP =
      Pattern.compile(
          "<(?:((?:[a-z][a-z0-9+.-]*://|mailto:|tel:)[^\\s<>|]+)"
              + "|([@#][A-Z0-9]+|!(?:here|channel|everyone|subteam\\^\\w+)))(?:\\|([^<>\\n]*))?>"
              + "|&(?:lt|gt|amp);");

  private static final Pattern FENCED =
      Pattern.compile("```(?:(?:sh|bash|zsh|shell|console)?\\h*\\n)?(.*)```", Pattern.DOTALL);

  private static final Pattern TICKED = Pattern.compile("(?m)^\\h*`([^`\\n]+)`\\h*$");
  private static final Pattern NO_BREAK = Pattern.compile("[\\u00a0\\u2007\\u202f]");
  private static final Pattern TYPOGRAPHIC = Pattern.compile("[“”„‘’—–−…]");

  /** A keyboard that curls quotes curls all of them, so text in straight quotes is left alone. */
  private static final Pattern PIECE =
      Pattern.compile(
          "(?<literal>\\\\.|'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\")|(?<comment>(?<!\\S)#[^\\n]*+)"
              + "|(?<quoted>[“”„][^“”„\"]*+[“”]|[‘’][^‘’']*+[‘’]|[“”„‘’])"
              + "|(?<![^\\s\\u3000])(?<dash>[—–−])(?=[A-Za-z\\s])|\\u3000",
          Pattern.DOTALL);

  private static final Pattern SHORT_OPTION = Pattern.compile("[–−][A-Za-z](?![\\w-])");

  public PastedText {
    doubts = List.copyOf(doubts);
  }

  /** Decodes the text of a slash command. A form's field is not encoded, and must not come here. */
  public static PastedText ofSlackMarkup(String markup) {
    Set<Text> doubts = new LinkedHashSet<>();
    String text =
        MARKUP.matcher(markup).replaceAll(it -> Matcher.quoteReplacement(decoded(it, doubts)));
    return new PastedText(text, List.copyOf(doubts));
  }

  private static String decoded(MatchResult found, Set<Text> doubts) {
    String label = unescaped(Objects.requireNonNullElse(found.group(3), ""));
    if (found.group(1) != null) {
      String address = unescaped(found.group(1));
      if (Stream.of("http://", "mailto:", "tel:").anyMatch(it -> address.equals(it + label))) {
        return label;
      }
      if (!label.isEmpty() && !label.equals(address)) {
        doubts.add(Text.of("view.pasted.link"));
      }
      return address;
    }
    if (found.group(2) == null) {
      return unescaped(found.group());
    }
    doubts.add(Text.of("view.pasted.mention"));
    String name = label.isEmpty() ? found.group(2).substring(1) : label.replaceFirst("^@", "");
    return (found.group(2).startsWith("#") ? "#" : "@") + name;
  }

  /** Restores the three characters that Slack escapes in what users type. */
  public static String unescaped(String text) {
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }

  /** Takes out the code formatting around the commands, and the typography within them. */
  public static PastedText of(String pasted) {
    Set<Text> doubts = new LinkedHashSet<>();
    String bare = unwrapped(pasted.replace("\r\n", "\n"), doubts);
    String spaced = NO_BREAK.matcher(bare).replaceAll(" ");
    if (!spaced.equals(bare)) {
      doubts.add(Text.of("view.pasted.spaces"));
    }
    String text =
        PIECE.matcher(spaced).replaceAll(it -> Matcher.quoteReplacement(typed(it, spaced, doubts)));
    if (TYPOGRAPHIC.matcher(text).find()) {
      doubts.add(Text.of("view.pasted.kept"));
    }
    return new PastedText(text, List.copyOf(doubts));
  }

  private static String unwrapped(String text, Set<Text> doubts) {
    Matcher fenced = FENCED.matcher(text.strip());
    if (fenced.matches() && !fenced.group(1).contains("```")) {
      return fenced.group(1);
    }
    if (text.isBlank() || !TICKED.matcher(text).replaceAll("").isBlank()) {
      return text;
    }
    doubts.add(Text.of("view.pasted.backticks"));
    return TICKED.matcher(text).replaceAll("$1");
  }

  private static String typed(MatchResult piece, String whole, Set<Text> doubts) {
    if (piece.group("literal") != null || piece.group("comment") != null) {
      return piece.group();
    }
    if (piece.group("quoted") != null) {
      doubts.add(Text.of("view.pasted.quotes"));
      return piece.group().replaceAll("[“”„]", "\"").replaceAll("[‘’]", "'");
    }
    if (piece.group("dash") != null) {
      doubts.add(Text.of("view.pasted.dashes"));
      // A word processor also makes a short dash of one hyphen.
      boolean one = SHORT_OPTION.matcher(whole).region(piece.start(), whole.length()).lookingAt();
      return one ? "-" : "--";
    }
    doubts.add(Text.of("view.pasted.spaces"));
    return " ";
  }
}
