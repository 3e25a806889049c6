package dev.tasuki.cli.install;

import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.telemetry.Repeats;
import dev.tasuki.values.problem.CauseText;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Passes on what the embedded Temporal server logs, with its repeats counted. What is no log entry,
 * such as a panic or the reason why it cannot start, is passed on whole.
 */
final class TemporalLog {
  /** The other fields name the task or the shard that has met the failure. */
  private static final Pattern FAILURE =
      Pattern.compile(" (?:msg|error)=(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|\\S++)");

  private TemporalLog() {}

  /** Returns when the server has ended. */
  static void copy(BufferedReader log, Consumer<String> out) {
    try (log;
        Repeats<String> repeats =
            new Repeats<>(InstantSource.system(), (line, count) -> out.accept(line + count))) {
      repeats.start();
      for (String line = log.readLine(); line != null; line = log.readLine()) {
        String failure =
            FAILURE.matcher(line).results().map(MatchResult::group).collect(Collectors.joining());
        if (!RestrictedIds.areIn(line) && (failure.isEmpty() || repeats.isFirst(failure, line))) {
          out.accept(line);
        }
      }
    } catch (IOException e) {
      out.accept("The log of Temporal cannot be read any more: " + CauseText.of(e));
    }
  }
}
