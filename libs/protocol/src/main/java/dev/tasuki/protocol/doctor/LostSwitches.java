package dev.tasuki.protocol.doctor;

import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.pause.Switchboard;
import java.util.List;
import java.util.Optional;

/** What the health of starters and workers says while everything is paused after a loss. */
public final class LostSwitches {
  public static final Diagnosis WARNING =
      Diagnosis.degraded("temporal", Switchboard.LOST.english(), "tasuki resume --all");

  private LostSwitches() {}

  /** Empty unless a loss or a failover has paused everything. */
  public static Optional<Diagnosis> warning(boolean lost, List<Pause> paused) {
    return paused.stream()
        .filter(pause -> pause.failover().isPresent())
        .findFirst()
        .map(pause -> Diagnosis.degraded("temporal", pause.reason(), pause.resume()))
        .or(() -> Optional.of(WARNING).filter(_ -> lost));
  }
}
