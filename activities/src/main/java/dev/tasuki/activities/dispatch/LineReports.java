package dev.tasuki.activities.dispatch;

import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Forwards an attempt's progress line to its run, where users can see it. Each report stays in the
 * history permanently, so only changed lines are sent, after an initial delay and at a limited
 * rate.
 */
final class LineReports {
  private static final long FIRST_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long BETWEEN_NANOS = Duration.ofSeconds(15).toNanos();

  private final Consumer<Text> run;
  private final LongSupplier nanoClock;
  private long next;
  private String told = "";

  LineReports(Consumer<Text> run, LongSupplier nanoClock) {
    this.run = run;
    this.nanoClock = nanoClock;
    this.next = nanoClock.getAsLong() + FIRST_NANOS;
  }

  /** A run cannot see Temporal's retries, so this reports failures 2, 4, 8 and so on to it. */
  static void failed(ActivityTask task, String step, ApplicationFailure failure) {
    if (!failure.isNonRetryable() && task.attempt() > 1 && Integer.bitCount(task.attempt()) == 1) {
      FailureDetails details = failure.getDetails().get(0, FailureDetails.class);
      Text line =
          Text.of("run.again", Text.join(" ", details.code(), details.messageText().cut(250)))
              .rewritten(TerminalText::line);
      task.lines().accept(new LiveLine(step, line, true));
    }
  }

  /** Forwards the progress line of a heartbeat, if it has changed and a report is due. */
  void see(SortedMap<String, Object> progress) {
    Text line = LiveLine.in(progress).orElse(Text.EMPTY).rewritten(TerminalText::line);
    if (nanoClock.getAsLong() - next >= 0 && !line.isEmpty() && !line.english().equals(told)) {
      told = line.english();
      next = nanoClock.getAsLong() + BETWEEN_NANOS;
      run.accept(line);
    }
  }
}
