package dev.tasuki.activities.tests.aws;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.protocol.activity.ActionCall;
import java.time.Duration;
import java.util.Map;

/** The attempt in which a warning is added to a preview. */
record Preview(ActionCall call) implements Attempt {
  @Override
  public void fence() {
    throw new AssertionError("A preview changes nothing.");
  }

  @Override
  public void progress(Map<String, Object> progress) {}

  @Override
  public Map<String, Object> lastProgress() {
    return Map.of();
  }

  @Override
  public void pause(Duration duration) {
    throw new AssertionError("A warning waits for nothing.");
  }
}
