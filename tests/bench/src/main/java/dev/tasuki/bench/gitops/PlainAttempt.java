package dev.tasuki.bench.gitops;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The first attempt at a read, outside any run. */
final class PlainAttempt implements Attempt {
  @Override
  public ActionCall call() {
    return new ActionCall(
        new TreeMap<>(),
        new Target("bench", "cluster", "", "", "test", ""),
        new RunReference("gitops-fix:bench:1", "run-1", "gitops-fix"),
        Mode.DIAGNOSE,
        "trace",
        1,
        1,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new Lineage(Optional.of("run-1"), Instant.EPOCH),
        List.of());
  }

  @Override
  public void fence() {
    throw new IllegalStateException("a read changes nothing");
  }

  @Override
  public void progress(Map<String, Object> progress) {}

  @Override
  public Map<String, Object> lastProgress() {
    return Map.of();
  }

  @Override
  public void pause(Duration duration) {
    Await.pause(duration);
  }
}
