package dev.tasuki.starter.pause;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.CancelledRun;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;

/** What a run that was cancelled in Temporal asks of a starter. */
@ActivityInterface
public interface CancelledRunSteps {
  @ActivityMethod(name = ActivityNames.PAUSE_CANCELLED)
  CancelledRun turn(CancelledRun run);
}
