package dev.tasuki.runbook.draft;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What the checker has found in earlier drafts of one file, so that the next one avoids it. */
public final class CheckerObjections {
  /** Origin → why it cannot be an action. */
  final Map<Integer, String> refused = new HashMap<>();

  /** The statements that a person has to type, because a manual command needs what they set. */
  final Set<String> personal = new HashSet<>();

  /** Origins whose task cannot read the values that it names. */
  final Set<Integer> unfilled = new HashSet<>();

  /** Origins whose script calls a file that no approval can bind. */
  final Set<Integer> unbound = new HashSet<>();

  /** Parameter → why it is declared by its type alone. */
  final Map<String, String> unbounded = new HashMap<>();

  /** Parameter → why its pattern is left out, which is tried first. */
  final Map<String, String> withoutPattern = new HashMap<>();
}
