package dev.tasuki.starter.run;

import dev.tasuki.runs.breaker.StormAsk;
import dev.tasuki.runs.breaker.StormLimits;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.breaker.StormShare;
import java.time.Instant;
import java.util.List;

/**
 * A start that an alert wants, and that has been allowed.
 *
 * @param alert name of it
 * @param since when it began
 * @param command by which a person starts the same
 * @param things as in {@link StormAsk#things}
 */
public record AlertStart(
    RunStart start,
    String alert,
    Instant since,
    String command,
    List<String> things,
    StormShare share) {
  public AlertStart {
    things = List.copyOf(things);
  }

  public StormAsk ask(List<String> causes, StormLimits limits) {
    return new StormAsk(
        runbook(),
        start.id(),
        alert,
        start.mode() == Mode.EXECUTE,
        causes,
        command,
        share.common(limits),
        things,
        share.reserve(limits));
  }

  public String runbook() {
    return start.runbook().definition().id();
  }
}
