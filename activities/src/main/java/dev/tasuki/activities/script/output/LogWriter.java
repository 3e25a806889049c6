package dev.tasuki.activities.script.output;

import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the log that users read. It continues the log of a lost attempt, and skips the lines which
 * that attempt has stored.
 */
final class LogWriter {
  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
  private static final int HEAD_WEIGHT = 64 * 1024;
  private static final int TAIL_WEIGHT = 192 * 1024;
  private static final int WEIGHT_OF_EMPTY_LINE = 32;
  private static final int HALF_OF_LONGEST_LINE = 8 * 1024;

  private final Optional<ScriptLogs> logs;
  private final Map<OutputChannel, Long> offsets = new EnumMap<>(OutputChannel.class);
  private final List<OutputLine> lines;
  private ScriptLog written;
  private long number;
  private boolean failed;

  LogWriter(Optional<ScriptLogs> logs, ScriptLog earlier) {
    this.logs = logs;
    this.written = earlier;
    this.lines = new ArrayList<>(earlier.lines());
    this.number = earlier.lastNumber();
    offsets.put(OutputChannel.STDOUT, earlier.stdoutBytes());
    offsets.put(OutputChannel.STDERR, earlier.stderrBytes());
  }

  void add(OutputChannel channel, List<MaskedLines.Line> more) {
    for (MaskedLines.Line line : more) {
      if (line.end() > offset(channel)) {
        number += line.start() > offset(channel) ? 2 : 1;
        lines.add(new OutputLine(number, channel, shortened(line.text())));
        offsets.put(channel, line.end());
      }
    }
    int head = countWithin(lines, HEAD_WEIGHT);
    int tail = lines.size() - countWithin(lines.reversed(), TAIL_WEIGHT);
    if (head < tail) {
      lines.subList(head, tail).clear();
    }
  }

  /** Stores the log if it has changed. If the store fails, the next call tries again. */
  ScriptLog write(boolean ended, Optional<ScriptLog.Withheld> withheld) {
    ScriptLog log =
        new ScriptLog(
            written.id(),
            written.step(),
            written.place(),
            written.started(),
            ended,
            withheld,
            offset(OutputChannel.STDOUT),
            offset(OutputChannel.STDERR),
            lines);
    if (logs.isEmpty() || log.equals(written) || (isBlank(log) && isBlank(written))) {
      return log;
    }
    try {
      if (!isOvertaken(logs.get(), log)) {
        logs.get().write(log);
      }
      written = log;
      failed = false;
    } catch (IOException e) {
      if (!failed) {
        LOG.warn("The output of {} cannot be shown: {}", log.step(), CauseText.of(e).english());
      }
      failed = true;
    }
    return log;
  }

  /** Whether the store lacks the latest state of the log. */
  boolean hasFailed() {
    return failed;
  }

  /** An attempt that was given up may still be running, and must not undo its successor's work. */
  private static boolean isOvertaken(ScriptLogs logs, ScriptLog log) throws IOException {
    return logs.read(log.id())
        .filter(
            stored -> stored.ended() || (!log.ended() && stored.lastNumber() > log.lastNumber()))
        .isPresent();
  }

  private static boolean isBlank(ScriptLog log) {
    return log.lines().isEmpty() && log.withheld().isEmpty();
  }

  private long offset(OutputChannel channel) {
    return offsets.getOrDefault(channel, 0L);
  }

  private static int countWithin(List<OutputLine> lines, int weight) {
    int count = 0;
    int left = weight;
    for (OutputLine line : lines) {
      left -= line.text().length() + WEIGHT_OF_EMPTY_LINE;
      if (left < 0) {
        break;
      }
      count++;
    }
    return count;
  }

  private static String shortened(String text) {
    if (text.length() <= 2 * HALF_OF_LONGEST_LINE) {
      return text;
    }
    return text.substring(0, HALF_OF_LONGEST_LINE)
        + OutputLine.OMITTED
        + text.substring(text.length() - HALF_OF_LONGEST_LINE);
  }
}
