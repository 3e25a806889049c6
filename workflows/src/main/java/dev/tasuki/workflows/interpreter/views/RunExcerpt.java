package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.view.RunView;

/**
 * A bounded view of a run: its latest changes, and the steps around the one in focus.
 *
 * @param view the view with only those changes and steps
 * @param before how many steps are left out before them
 * @param after how many steps are left out after them
 * @param earlierChanges whether changes before these are left out
 */
public record RunExcerpt(RunView view, int before, int after, boolean earlierChanges) {
  /** Replaces the view, for example with one that has the live progress of running steps. */
  public RunExcerpt of(RunView other) {
    return new RunExcerpt(other, before, after, earlierChanges);
  }
}
