package dev.tasuki.activities.dispatch;

import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tells the run what its attempt says of itself, so that everybody who follows the run reads it.
 * Each telling stands in the history for ever: only what is new, not in the first moments, and
 * rarely.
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

  /** Looks at the progress that went out with a heartbeat. */
  void see(SortedMap<String, Object> progress) {
    Text line = LiveLine.in(progress).orElse(Text.EMPTY).rewritten(TerminalText::line);
    if (nanoClock.getAsLong() - next >= 0 && !line.isEmpty() && !line.english().equals(told)) {
      told = line.english();
      next = nanoClock.getAsLong() + BETWEEN_NANOS;
      run.accept(line);
    }
  }
}
