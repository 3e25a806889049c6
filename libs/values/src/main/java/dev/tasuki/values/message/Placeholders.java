package dev.tasuki.values.message;

import java.text.ChoiceFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts arguments into a sentence. Apostrophes and other braces need no escaping.
 *
 * <ul>
 *   <li>{@code {0}} is an argument.
 *   <li>{@code {+0}} is a text itself, which loses the spaces around it if it is Japanese.
 *   <li>{@code {0,number}} is an integer, with commas between its thousands.
 *   <li>{@code {0,choice,1#one pod|1<{0} pods}} depends on an integer; see {@link ChoiceFormat}.
 *   <li>{@code {0,select,none#nowhere|on {0}}} is its first part if the argument is that word.
 * </ul>
 */
final class Placeholders {

  private static final Pattern CHOICE =
      Pattern.compile("\\{([0-9]),choice,((?:[^{}]|\\{[^{}]*})*)}");
  private static final Pattern SELECT =
      Pattern.compile("\\{([0-9]),select,([a-z]+)#([^|]*)\\|((?:[^{}]|\\{[^{}]*})*)}");
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,19}");
  private static final Pattern THOUSANDS = Pattern.compile("(?<=[0-9])(?=(?:[0-9]{3})+$)");

  private Placeholders() {}

  /** Empty if the sentence needs more arguments, or a choice is given no integer. */
  static Optional<String> fill(String sentence, List<String> arguments) {
    if (sentence.contains(",choice,")) {
      return chosen(sentence, arguments).flatMap(chosen -> fill(chosen, arguments));
    }
    if (sentence.contains(",select,")) {
      return selected(sentence, arguments).flatMap(selected -> fill(selected, arguments));
    }
    for (Hole hole : holes(sentence)) {
      if (hole.argument() >= arguments.size()) {
        return Optional.empty();
      }
    }
    return Optional.of(filled(sentence, arguments));
  }

  private static String filled(String sentence, List<String> arguments) {
    StringBuilder filled = new StringBuilder();
    int copied = 0;
    for (Hole hole : holes(sentence)) {
      String value = arguments.get(hole.argument());
      int start = hole.start();
      int end = hole.end();
      if (hole.isText()) {
        if (isWide(sentence, start - 2) && sentence.charAt(start - 1) == ' ' && isWide(value, 0)) {
          start--;
        }
        if (isWide(sentence, end + 1)
            && sentence.charAt(end) == ' '
            && isWide(value, value.length() - 1)) {
          end++;
        }
      } else if (hole.isNumber() && INTEGER.matcher(value).matches()) {
        value = THOUSANDS.matcher(value).replaceAll(",");
      }
      filled.append(sentence, copied, start).append(value);
      copied = end;
    }
    return filled.append(sentence, copied, sentence.length()).toString();
  }

  /** The sentence with its first choice made. */
  private static Optional<String> chosen(String sentence, List<String> arguments) {
    Matcher choice = CHOICE.matcher(sentence);
    int index = choice.find() ? Integer.parseInt(choice.group(1)) : arguments.size();
    if (index >= arguments.size() || !INTEGER.matcher(arguments.get(index)).matches()) {
      return Optional.empty();
    }
    ChoiceFormat options = new ChoiceFormat(choice.group(2).replace("'", "''"));
    String option = options.format(Double.parseDouble(arguments.get(index)));
    return Optional.of(choice.replaceFirst(Matcher.quoteReplacement(option)));
  }

  /** The sentence with its first selection made. */
  private static Optional<String> selected(String sentence, List<String> arguments) {
    Matcher select = SELECT.matcher(sentence);
    int index = select.find() ? Integer.parseInt(select.group(1)) : arguments.size();
    if (index >= arguments.size()) {
      return Optional.empty();
    }
    String part = select.group(arguments.get(index).equals(select.group(2)) ? 3 : 4);
    return Optional.of(select.replaceFirst(Matcher.quoteReplacement(part)));
  }

  private record Hole(int start, int end, int argument, boolean isText, boolean isNumber) {}

  /** Every text passes through here, so this does without a regular expression. */
  private static List<Hole> holes(String sentence) {
    List<Hole> holes = new ArrayList<>();
    for (int at = sentence.indexOf('{'); at >= 0; at = sentence.indexOf('{', at + 1)) {
      boolean isText = sentence.startsWith("{+", at);
      int digit = at + (isText ? 2 : 1);
      boolean isNumber = sentence.startsWith(",number}", digit + 1);
      int argument =
          isNumber || sentence.startsWith("}", digit + 1) ? sentence.charAt(digit) - '0' : -1;
      if (argument >= 0 && argument <= 9) {
        holes.add(new Hole(at, sentence.indexOf('}', at) + 1, argument, isText, isNumber));
      }
    }
    return holes;
  }

  /** Whether the text has a kana, a kanji or a full-width sign at this index. */
  private static boolean isWide(String text, int at) {
    char letter = at >= 0 && at < text.length() ? text.charAt(at) : ' ';
    return (letter >= 0x3000 && letter <= 0x30FF)
        || (letter >= 0x4E00 && letter <= 0x9FFF)
        || (letter >= 0xFF00 && letter <= 0xFF60);
  }
}
