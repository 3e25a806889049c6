package dev.tasuki.activities.tests.systems;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** The attempts of one step: what one notes, the next one knows. Pauses take no time. */
final class SystemAttempt implements Attempt {
  String run = UUID.randomUUID().toString();
  String step = "step";
  int group = 1;
  Optional<AlertOrigin> alert = Optional.empty();
  Optional<Instant> resolved = Optional.empty();
  Optional<SortedMap<String, Object>> approved = Optional.empty();
  SortedMap<String, Object> input = new TreeMap<>();
  private final Instant since = Instant.now();
  private final Map<String, Map<String, Object>> noted = new TreeMap<>();

  @Override
  public ActionCall call() {
    return new ActionCall(
            input,
            new Target("prod-a", "cluster", "", "", "test", ""),
            new RunReference("care:prod-a:1", run, "care"),
            Mode.EXECUTE,
            step,
            group,
            1,
            approved,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.empty(), since),
            List.of())
        .alertResolvedAt(resolved);
  }

  @Override
  public Proven proven() {
    return new Proven(false, "taro", List.of(), Optional.empty(), alert, Optional.empty());
  }

  @Override
  public void fence() {}

  @Override
  public void progress(Map<String, Object> progress) {
    noted.put(step, progress);
  }

  @Override
  public Map<String, Object> lastProgress() {
    return noted.getOrDefault(step, Map.of());
  }

  @Override
  public void pause(Duration duration) {}
}
