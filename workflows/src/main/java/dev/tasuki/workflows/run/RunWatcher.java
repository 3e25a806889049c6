package dev.tasuki.workflows.run;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import java.util.function.Supplier;

/**
 * Receives run events for metrics. It is not called during a replay, but may get an event twice if
 * a workflow task is retried.
 */
public interface RunWatcher {
  /** One that counts nothing. */
  RunWatcher NOBODY =
      new RunWatcher() {
        @Override
        public void outcomeUnknown(String action) {}

        @Override
        public void ended(RunState outcome, Supplier<RunView> run) {}
      };

  /** An attempt to change something was lost: nobody knows yet whether the change happened. */
  void outcomeUnknown(String action);

  /**
   * A run is over.
   *
   * @param run can be asked only during this call
   */
  void ended(RunState outcome, Supplier<RunView> run);
}
