package dev.tasuki.runbook.testing;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A target's scripted response to one attempt. */
public sealed interface Reply {
  /**
   * The action's output.
   *
   * @param output JSON as it is written; what is left out is filled in by {@link
   *     dev.tasuki.catalogue.value.AnswerCompletion}
   */
  record Says(SortedMap<String, Object> output) implements Reply {
    public Says {
      output = Collections.unmodifiableSortedMap(new TreeMap<>(output));
    }
  }

  /** The target refuses, or fails. */
  record Fails(RunbookError code, Text message) implements Reply {}

  /**
   * The worker crashes before, or right after, the effect.
   *
   * @param after whether the effect happened
   * @param then the response to the following probe or retry; defaults are used if absent
   */
  record Crashes(boolean after, Optional<Reply> then) implements Reply {}

  /** A guard as a whole holds, or does not. */
  record Holds(boolean holds) implements Reply {}
}
