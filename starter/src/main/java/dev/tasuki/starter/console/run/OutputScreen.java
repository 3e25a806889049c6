package dev.tasuki.starter.console.run;

import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.output.RunOutput;
import dev.tasuki.values.message.ShortText;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Some script logs of a run, the newest first.
 *
 * @param more whether there are older logs
 * @param whole whether all lines are shown, rather than the last ones
 */
public record OutputScreen(RunView run, List<ScriptLog> logs, boolean more, boolean whole) {
  private static final int LAST_LINES = 15;
  private static final int LONGEST_LINE = 500;

  static OutputScreen page(RunView run, RunOutput output, int page, int size) {
    List<String> ids = output.ids();
    List<ScriptLog> logs =
        ids.stream()
            .skip((page - 1L) * size)
            .limit(size)
            .map(output::log)
            .sorted(
                Comparator.comparing(ScriptLog::started).reversed().thenComparing(ScriptLog::id))
            .toList();
    return new OutputScreen(run, logs, ids.size() > (long) page * size, false);
  }

  /** A page of the logs in which a search finds something, with all that it finds. */
  static OutputScreen found(RunView run, Stream<ScriptLog> found, int page, int size) {
    List<ScriptLog> logs = found.skip((page - 1L) * size).limit(size + 1L).toList();
    return new OutputScreen(run, logs.stream().limit(size).toList(), logs.size() > size, true);
  }

  public List<OutputLine> lines(ScriptLog log) {
    List<OutputLine> all = log.markedAfter(0);
    if (whole) {
      return all;
    }
    return all.stream()
        .skip(Math.max(0, all.size() - LAST_LINES))
        .map(line ->
            new OutputLine(line.number(), line.channel(), ShortText.of(line.text(), LONGEST_LINE)))
        .toList();
  }

  public boolean isShortened(ScriptLog log) {
    return !lines(log).equals(log.markedAfter(0));
  }
}
