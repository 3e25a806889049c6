package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.log.LogTemplate;
import dev.tasuki.diagnosis.log.TellingPart;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts together what a program wrote as it ended, since a message may take several lines. */
final class LastMessage {
  /** The lines of one message are written within this time of each other. */
  private static final Duration TOGETHER = Duration.ofSeconds(2);

  private static final int LINES = 8;
  private static final int LONGEST = 640;

  private static final Pattern TRACE =
      Pattern.compile(
          "at \\S.*[):0-9]|File \".*\", line [0-9]+.*|goroutine [0-9]+ .*|\\S+\\.go:[0-9]+(?: \\+0x.*)?|from \\S+:[0-9]+:in .*|#[0-9]+ \\S.*");

  /** After a wrong option, many programs list all their options. */
  private static final Pattern USAGE = Pattern.compile("(?i)usage(?: of \\S+)?:.*|--?[a-z].*");

  private LastMessage() {}

  /**
   * The message on one line.
   *
   * @param lines the end of the log, the oldest first
   * @param headline the error that ended the program, or else its last line. Of a stack trace it is
   *     the root exception, which says more than the frames
   */
  static String of(List<LogEvent> lines, String headline) {
    List<LogEvent> burst = lastBurst(lines);
    if (burst.stream().anyMatch(line -> TRACE.matcher(line.text()).matches())) {
      return joined(List.of(headline));
    }
    List<String> message = withoutRoutine(burst);
    String template = LogTemplate.of(headline);
    if (message.stream().noneMatch(line -> LogTemplate.of(line).contains(template))) {
      return joined(Stream.concat(Stream.of(headline), message.stream()).toList());
    }
    return joined(message);
  }

  private static List<LogEvent> lastBurst(List<LogEvent> lines) {
    int first = Math.max(0, lines.size() - 1);
    while (first > 0 && !lines.get(first - 1).at().plus(TOGETHER).isBefore(lines.get(first).at())) {
      first--;
    }
    return lines.subList(first, lines.size());
  }

  /** Leaves out reports of progress, and keeps only the last of repeated attempts. */
  private static List<String> withoutRoutine(List<LogEvent> burst) {
    Set<String> seen = new HashSet<>();
    List<String> said =
        burst.stream()
            .filter(line -> line.level() != LogLevel.INFO)
            .map(LogEvent::text)
            .filter(text -> text.codePoints().anyMatch(Character::isLetter))
            .takeWhile(text -> !USAGE.matcher(text).matches())
            .toList();
    return said.reversed().stream()
        .filter(text -> seen.add(LogTemplate.of(text)))
        .limit(LINES)
        .toList()
        .reversed();
  }

  /** If they are too long together, the longest lines are shortened first. */
  private static String joined(List<String> lines) {
    int share = LONGEST / 2;
    while (length(lines, share) > LONGEST) {
      share--;
    }
    int most = share;
    return lines.stream()
        .map(line -> TellingPart.of(line, most))
        .collect(Collectors.joining(" / "));
  }

  private static int length(List<String> lines, int share) {
    return lines.stream().mapToInt(line -> Math.min(share, line.length())).sum();
  }
}
