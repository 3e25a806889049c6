package dev.tasuki.starter.output;

import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.StepOutput;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The output of the last steps of a run, for a reader with little room.
 *
 * @param more whether earlier output is left out
 */
public record LatestOutput(RunView run, List<StepOutput> steps, boolean more) {
  private static final int MOST = 5;

  /**
   * Reads the logs until it has enough of them.
   *
   * @param step a step's path or one part of it; empty for all steps
   * @throws RunbookException {@code USAGE_WRONG} if no such step has output or has ended
   */
  public static LatestOutput of(RunView run, RunOutput output, String step, Locale language) {
    List<ScriptLog> logs =
        new LogSearch("")
            .in(output)
            .filter(log -> isMeant(step, log.step()))
            .limit(MOST + 1)
            .toList();
    Set<String> logged = logs.stream().map(ScriptLog::step).collect(Collectors.toSet());
    // Once logs are left unread, a step without a log here may have one.
    List<StepOutput> all =
        StepOutput.of(run, logs.stream().limit(MOST).toList(), language).stream()
            .filter(it -> isMeant(step, it.step()))
            .filter(it -> logs.size() <= MOST || !it.lines().isEmpty())
            .filter(it -> !step.isEmpty() || logged.contains(it.step()) || !it.summary().isEmpty())
            .toList();
    if (all.isEmpty() && !step.isEmpty()) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("script-output.no-step", Bounded.line(step, 100)));
    }
    return new LatestOutput(
        run,
        all.subList(Math.max(0, all.size() - MOST), all.size()),
        Math.max(logs.size(), all.size()) > MOST);
  }

  private static boolean isMeant(String step, String path) {
    return step.isEmpty() || ("/" + path + "/").contains("/" + step + "/");
  }
}
