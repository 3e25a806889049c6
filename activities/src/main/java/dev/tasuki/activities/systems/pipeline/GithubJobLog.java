package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.log.LogDigest;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Finds what one step has written in the log of a whole job, which does not name its steps. */
final class GithubJobLog {
  private static final String ERROR = "##[error]";
  private static final String GROUP = "##[group]";
  private static final int FIRST_EVENTS = 4;
  private static final int LAST_EVENTS = 2;

  private GithubJobLog() {}

  /** The first errors and the last lines of the step that ran between these times. */
  static List<String> quote(String log, Instant began, Instant ended) {
    LogDigest digest = new LogDigest(ErrorTable.shipped());
    for (LogLine line : output(between(log, began, ended))) {
      if (!line.text().matches("(?s)##\\[(group|endgroup|debug|warning|notice)].*")) {
        digest.add(new LogLine(line.at(), line.text().replace(ERROR, "Error: ")));
      }
    }
    List<LogEvent> events =
        digest.events().stream().filter(event -> !event.text().isEmpty()).toList();
    return IntStream.range(0, events.size())
        .filter(at -> at < FIRST_EVENTS || at >= events.size() - LAST_EVENTS)
        .mapToObj(events::get)
        .map(event ->
            OutsideText.line(event.whole(), 200)
                + (event.count() > 1 ? " (×" + event.count() + ")" : ""))
        .toList();
  }

  /** The API cuts its times to whole seconds, so that these include lines of neighbouring steps. */
  private static List<LogLine> between(String log, Instant began, Instant ended) {
    List<LogLine> lines = new ArrayList<>();
    Instant last = Instant.EPOCH;
    for (String written : log.replace("\uFEFF", "").lines().toList()) {
      LogLine line = LogLine.of(written, last);
      last = line.at();
      if (!last.isBefore(began) && last.isBefore(ended.plusSeconds(1))) {
        lines.add(line);
      }
    }
    return lines;
  }

  /**
   * From the end of the group that echoes the step's script and variables, to the runner's error.
   */
  private static List<LogLine> output(List<LogLine> lines) {
    int error = lastIndexOf(ERROR, lines);
    List<LogLine> upToError = error < 0 ? lines : lines.subList(0, error + 1);
    int echo = lastIndexOf(GROUP + "Run ", upToError);
    return echo < 0
        ? upToError
        : upToError.stream()
            .skip(echo)
            .dropWhile(
                line -> !line.text().startsWith("##[endgroup]") && !line.text().startsWith(ERROR))
            .toList();
  }

  private static int lastIndexOf(String mark, List<LogLine> lines) {
    return IntStream.range(0, lines.size())
        .filter(at -> lines.get(at).text().startsWith(mark))
        .max()
        .orElse(-1);
  }
}
