package dev.tasuki.starter.output;

import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The script logs of one run. If the store fails, reads throw {@code PAYLOAD_UNREACHABLE}. */
public final class RunOutput {
  /** A store that hangs must not keep responders from a run's page. */
  private static final int PATIENCE_SECONDS = 3;

  private final Optional<ScriptLogs> logs;
  private final String place;

  RunOutput(Optional<SharedStore> store, String run, String firstRunId) {
    this.logs = store.map(shared -> new ScriptLogs(shared, run, firstRunId));
    this.place = store.map(SharedStore::place).orElse("");
  }

  /** Whether there are logs, or the store cannot tell. Reading them then gives the reason. */
  public boolean mayExist() {
    try {
      return !ids().isEmpty();
    } catch (RunbookException unknown) {
      return true;
    }
  }

  /** The ids, beginning with the log that was written last. */
  public List<String> ids() {
    return logs.map(all -> inTime(all::ids)).orElse(List.of());
  }

  public ScriptLog log(String id) {
    return logs.flatMap(all -> inTime(() -> all.read(id)))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.RUN_UNKNOWN, Text.of("script-output.unknown", Bounded.line(id, 40))));
  }

  /** Reads from the store, unless that takes too long. */
  public <T> T inTime(Callable<T> read) {
    FutureTask<T> task = new FutureTask<>(read);
    Thread.startVirtualThread(task);
    try {
      return task.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw unreadable(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unreadable(e);
    }
  }

  private RunbookException unreadable(Exception cause) {
    return new RunbookException(
        RunbookError.PAYLOAD_UNREACHABLE,
        Text.of("script-output.unreadable", place, CauseText.of(cause)),
        cause);
  }
}
