package dev.tasuki.runs.view.parts;

import dev.tasuki.runs.start.Target;
import java.time.Instant;
import java.util.Optional;

/**
 * A lock that the run has or wants.
 *
 * @param held false while it waits
 * @param owner path of the step that names it; empty for the whole body
 * @param holder id of the run that has it: of another one where this run waits, or shares the lock
 *     of a run that waits for it
 * @param place in the queue, from 1, as last heard; 0 if it does not wait, or has not heard
 */
public record RunLock(
    String key, boolean held, String owner, Instant since, Optional<String> holder, int place) {
  private static final String NO_TARGET = Target.none().name() + "/";

  /** A lock's key as users read it. That of a run without a target is only its name. */
  public static String shown(String key) {
    return key.startsWith(NO_TARGET) ? key.substring(NO_TARGET.length()) : key;
  }

  /** The key that a run without a target has for the lock with this name. */
  public static String withoutTarget(String name) {
    return NO_TARGET + name;
  }
}
