package dev.tasuki.diagnosis.log;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the lines that are not structured: those of klog, Redis, PostgreSQL and common logging
 * libraries.
 */
final class TextLines {
  /** The log level must appear within this many characters of the start of the message. */
  private static final int HEAD = 120;

  private static final Pattern TIME =
      Pattern.compile(
          "\\[?[0-9]{4}[-/][0-9]{2}[-/][0-9]{2}[T _][0-9:.,]{8,18}(?:Z| ?[-+][0-9]{2}:?[0-9]{2}| UTC| GMT| JST)?]?[ \\t:]*");
  private static final Pattern KLOG = Pattern.compile("([IWEF])[0-9]{4} [0-9:.]{8,15} +[0-9]+ ");
  private static final Pattern REDIS =
      Pattern.compile("[0-9]+:[MSCX] [0-9]{1,2} \\w{3} [0-9]{4} [0-9:.]+ ([-.*#]) ");

  /** In capitals anywhere, or in any case within brackets or as the first word. */
  private static final LineSearch LEVEL =
      new LineSearch(
          "(?<![\\w/=-])(TRACE|DEBUG|DBG|INFO|INF|NOTICE|WARN(?:ING)?|WRN|ERROR|ERR|SEVERE|CRIT(?:ICAL)?|ALERT|EMERG|FATAL|FTL|PANIC|LOG(?=:  ))(?![\\w=])"
              + "|[\\[<【]([A-Za-z]{4,11}|情報|警告|エラー|重大|致命的) {0,2}[]>】]|^([a-z]{4,7})[:\\t]|(情報|警告|エラー|重大|致命的)[:：]");

  private TextLines() {}

  static ParsedLine parse(String line) {
    Matcher time = TIME.matcher(line);
    boolean timed = time.lookingAt();
    String message = timed ? line.substring(time.end()) : line;
    Optional<AccessLine> access = AccessLine.in(message);
    if (access.isPresent()) {
      return new ParsedLine(
          LogLevel.INFO, true, message, "", access, LoggedDurations.inAccessLine(message));
    }
    Matcher klog = KLOG.matcher(line);
    if (klog.lookingAt()) {
      return new ParsedLine(LogLevel.of(klog.group(1)), true, line.substring(klog.end()));
    }
    Matcher redis = REDIS.matcher(line);
    if (redis.lookingAt()) {
      LogLevel level = redis.group(1).equals("#") ? LogLevel.WARNING : LogLevel.INFO;
      return new ParsedLine(level, true, line.substring(redis.end()));
    }
    LogLevel level = levelOf(message);
    return StructuredLines.requestBehindText(level, message)
        .orElseGet(() -> new ParsedLine(level, timed || level != LogLevel.NONE, message));
  }

  private static LogLevel levelOf(String message) {
    String head = message.substring(0, Math.min(HEAD, message.length()));
    for (Optional<MatchResult> found = LEVEL.first(head);
        found.isPresent();
        found = LEVEL.next(head, found.get().end())) {
      String word = onlyGroup(found.get());
      // PostgreSQL logs at this level both what is routine and why a query waits.
      if (word.equals("LOG") || LogLevel.of(word) != LogLevel.NONE) {
        return LogLevel.of(word);
      }
    }
    return LogLevel.NONE;
  }

  private static String onlyGroup(MatchResult match) {
    int group = 1;
    while (match.start(group) < 0) {
      group++;
    }
    return match.group(group);
  }
}
