package dev.tasuki.starter.run;

/** Whether a run id is unknown, open or closed in Temporal. */
public enum RunPresence {
  NONE,
  OPEN,
  OVER
}
