package dev.tasuki.workflows.run;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import java.util.function.Supplier;

/**
 * Hears what operators count. It is told nothing in a replay, and may hear something twice where a
 * workflow task was repeated.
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
