package dev.tasuki.testrunner.simulation;

import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.parts.OpenItems;
import io.temporal.common.converter.Values;
import java.time.Instant;

/** The workers and users around simulated runs. */
public interface Surroundings {
  /** Makes one attempt of an activity, and returns or throws as a worker does. */
  Object execute(String activity, Values arguments, Instant now);

  /** Is called whenever a run has done all that it can for now. */
  void idle(RunReference run, OpenItems open);
}
