package dev.tasuki.worker;

import dev.tasuki.configuration.FileState;
import dev.tasuki.protocol.doctor.Diagnosis;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The answer to whoever asks how the worker is.
 *
 * @param missing what keeps it from working, with its fix
 * @param configuration which tasuki.yml is in force
 * @param warnings what only some runs will miss
 */
record WorkerHealth(
    String status, List<String> missing, List<String> warnings, FileState configuration) {
  private static final String NOT_READY = "not-ready";

  static WorkerHealth of(Polling polling, WorkerCheckups rounds) {
    List<String> missing =
        Stream.concat(polling.outage().stream(), rounds.broken()).map(Diagnosis::line).toList();
    Polling.State state = polling.state();
    return new WorkerHealth(
        (state == Polling.State.POLLING || state == Polling.State.STANDBY) && !missing.isEmpty()
            ? NOT_READY
            : state.name().toLowerCase(Locale.ROOT),
        missing,
        rounds.degraded().map(Diagnosis::line).toList(),
        rounds.file());
  }

  /** Whether the worker asks for work, or stands by, and can do it. */
  boolean ready() {
    return Stream.of(Polling.State.POLLING, Polling.State.STANDBY)
        .anyMatch(state -> state.name().equalsIgnoreCase(status));
  }
}
