package dev.tasuki.diagnosis.log;

import dev.tasuki.values.message.ShortText;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens a line to the part that a person would quote. */
public final class TellingPart {
  /** The frames of a stack trace whose line breaks were escaped or removed. */
  private static final Pattern FRAMES =
      Pattern.compile(
          "(?:\\\\n|#012| )(?:Stack trace:|goroutine [0-9]{1,9} \\[)|(?:\\\\n|#012)(?:\\\\t|#011| {1,8})at ");

  /** Times, process ids and clients. */
  private static final Pattern HEADER = Pattern.compile("(?:\\[[^]]{1,80}] ){2,8}");

  private static final LineSearch FAILURE =
      new LineSearch(
          "(?i)(?:error|exception|fatal|panic)\"?[:=]|\\b(?:failed|cannot|could not|unable to)\\b|エラー|失敗");

  /** So much before the word for a failure is kept, since it says what has failed. */
  private static final int LEAD_IN = 30;

  private TellingPart() {}

  /**
   * Leaves out frames, then the header, then what precedes the failure, and last the middle, since
   * causes stand last.
   *
   * @param line already masked, because a secret that is cut cannot be recognized
   */
  public static String of(String line, int most) {
    if (line.length() <= most) {
      return line;
    }
    String text = withoutFrames(line);
    Matcher header = HEADER.matcher(text);
    if (text.length() > most && header.lookingAt()) {
      text = text.substring(header.end());
    }
    int failure = failureIn(text);
    if (text.length() > most
        && failure > Math.max(LEAD_IN, most / 3)
        && failure < text.length() - most / 2) {
      text = "…" + from(text, failure - LEAD_IN);
    }
    return text.length() <= most
        ? text
        : ShortText.of(text, most / 2) + from(text, text.length() - most / 2);
  }

  /** Where the line first speaks of a failure; -1 if it does not. */
  static int failureIn(String line) {
    return FAILURE.first(line).map(MatchResult::start).orElse(-1);
  }

  private static String withoutFrames(String line) {
    Matcher frames = FRAMES.matcher(line);
    if (!frames.find() || frames.start() < LEAD_IN) {
      return line;
    }
    String head = line.substring(0, frames.start());
    int cause = line.lastIndexOf("Caused by: ");
    return cause < frames.start()
        ? head
        : head + " " + line.substring(cause, frames.find(cause) ? frames.start() : line.length());
  }

  private static String from(String text, int start) {
    return text.substring(Character.isLowSurrogate(text.charAt(start)) ? start + 1 : start);
  }
}
