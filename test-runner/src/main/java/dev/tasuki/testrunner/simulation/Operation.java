package dev.tasuki.testrunner.simulation;

/** An activity or a child that a run has under way. It reports its end as one event. */
interface Operation {
  /** Is called after the run has obeyed all its orders, unless one of them has cancelled this. */
  void begin();

  void cancel();
}
