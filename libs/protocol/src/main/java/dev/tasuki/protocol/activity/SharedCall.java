package dev.tasuki.protocol.activity;

import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The calls of several loop items that share one activity. Each is checked, fenced and journalled
 * as if it had come alone.
 *
 * @param calls without their code
 * @param code the digest of each text that the calls leave out, by the name of its input. The
 *     worker finds the texts in the run's definition
 */
@LeavesOutEmpty
public record SharedCall(List<ActionCall> calls, SortedMap<String, String> code) {
  /** The inputs of a script that hold code. */
  public static final List<String> CODE = List.of("script", "probe");

  private static final String PREFIX = "tasuki.shared/";

  public SharedCall {
    calls = List.copyOf(calls);
    code = Collections.unmodifiableSortedMap(new TreeMap<>(code));
  }

  /** The name of the activity that several calls of this one share. */
  public static String activityOf(String own) {
    return PREFIX + own;
  }

  /** The activity that each call would have had alone; empty unless this one is shared. */
  public static Optional<String> ownActivity(String activity) {
    return activity.startsWith(PREFIX)
        ? Optional.of(activity.substring(PREFIX.length()))
        : Optional.empty();
  }
}
