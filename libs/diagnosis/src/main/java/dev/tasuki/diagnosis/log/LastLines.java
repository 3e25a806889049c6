package dev.tasuki.diagnosis.log;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

/** Keeps the last lines of a log, in which a dying program says why it ends. */
final class LastLines {
  private static final int KEPT = 20;

  private record Line(Instant at, ParsedLine parsed) {
    LogEvent event() {
      return LogEvent.once(at, LogDigest.shown(parsed.message()), parsed.level());
    }
  }

  private final Deque<Line> lines = new ArrayDeque<>();
  private boolean afterFatal;
  private boolean inStatement;

  /** PostgreSQL's further lines hold the data of rows, unless they explain why it cannot go on. */
  void add(Instant at, ParsedLine parsed) {
    String text = parsed.message();
    if (LogEntry.continuesAStatement(text)) {
      inStatement = !afterFatal || !(text.contains("DETAIL:  ") || text.contains("HINT:  "));
    } else if (!text.startsWith("\t")) {
      inStatement = false;
      afterFatal = text.contains("FATAL:  ");
    }
    if (!inStatement) {
      Outages.append(lines, new Line(at, parsed), KEPT);
    }
  }

  /** In the order in which they were written. */
  Stream<LogEvent> events() {
    return lines.stream().map(line -> line.event().as(LogEvent.Role.LAST_LINE));
  }
}
