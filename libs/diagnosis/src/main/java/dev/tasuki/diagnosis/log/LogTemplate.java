package dev.tasuki.diagnosis.log;

import java.util.regex.Pattern;

/** Says which lines are the same but for their numbers and ids. */
public final class LogTemplate {
  private static final int LONGEST = 240;

  /** Clients get higher ports, a new one for each connection. */
  private static final Pattern SERVER =
      Pattern.compile(
          "(?:[-\\w.]*[a-z][-\\w.]*|[0-9]+(?:\\.[0-9]+){3}):(?:[0-9]{2,4}|[12][0-9]{4}|50051)[.:]?");

  private LogTemplate() {}

  /** Each word with a digit becomes a mark, except the address of a server and a status. */
  public static String of(String line) {
    StringBuilder template = new StringBuilder();
    int start = 0;
    boolean digit = false;
    for (int at = 0; at <= line.length() && template.length() < LONGEST; at++) {
      char letter = at < line.length() ? line.charAt(at) : ' ';
      if (isOfAWord(letter)) {
        digit |= letter >= '0' && letter <= '9';
      } else {
        if (digit && !isTelling(line, start, at)) {
          template.append('#');
        } else {
          template.append(line, start, at);
        }
        // Columns are padded to the width of what they hold.
        if (letter != ' ' || at > start) {
          template.append(letter);
        }
        start = at + 1;
        digit = false;
      }
    }
    return template.toString();
  }

  private static boolean isOfAWord(char letter) {
    return letter < 128 && (Character.isLetterOrDigit(letter) || "-_.:@".indexOf(letter) >= 0);
  }

  private static boolean isTelling(String line, int start, int end) {
    int colon = line.indexOf(':', start, end);
    if (colon > 0) {
      return end - start < 260 && SERVER.matcher(line).region(start, end).matches();
    }
    return end - start == 3
        && (line.startsWith("status", start - 7)
            || line.startsWith("code", start - 5)
            || line.startsWith("HTTP", start - 5));
  }
}
