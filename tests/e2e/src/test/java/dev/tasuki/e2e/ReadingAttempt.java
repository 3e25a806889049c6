package dev.tasuki.e2e;

import dev.tasuki.activities.handler.Attempt;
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

/** An attempt of a read outside any run. */
record ReadingAttempt(ActionCall call, Map<String, Object> lastProgress) implements Attempt {
  static Attempt on(Target target) {
    ActionCall call =
        new ActionCall(
            new TreeMap<>(),
            target,
            new RunReference("run", "run-1", "probe"),
            Mode.EXECUTE,
            "ask",
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.empty(), Instant.EPOCH),
            List.of());
    return new ReadingAttempt(call, Map.of());
  }

  @Override
  public void fence() {
    throw new AssertionError("a read changes nothing");
  }

  @Override
  public void progress(Map<String, Object> progress) {}

  @Override
  public void pause(Duration duration) {}
}
