package dev.tasuki.workflows.interpreter.changes;

import java.util.Locale;

/** What a responder's retry repeats. */
public enum Repetition {
  /**
   * The held step runs again, but has changed nothing so far, or only its evidence is still to be
   * stored.
   */
  NOTHING,
  /** A script or a workflow may still be running. The run attaches to it, and starts no other. */
  ATTACH,
  /** No worker could run the probe of an unknown change, so the probe comes first. */
  PROBE,
  /** An unknown change is sent with its old token, which its target knows for a limited time. */
  SAME_TOKEN,
  /**
   * Changes that may have acted are sent again: the held one, or the failed and interrupted ones of
   * a held group or rollback. One that has succeeded is repeated only for an {@code assert} that
   * reads its result, or a wait that names it in {@code retry-from}.
   */
  CHANGES;

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
