package dev.tasuki.runbook.testing;

import dev.tasuki.values.problem.Place;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A scripted response of a user in a runbook test.
 *
 * @param place the entry's position in the test file
 * @param at path of the waiting or held step
 * @param by the user's name
 * @param after the delay after the request, on the run's clock
 */
public record PersonAct(Place place, String at, String by, Duration after, Deed deed) {

  /** Whether it is about a timed change, and answers no request. */
  public boolean isAboutTime() {
    return deed instanceof Deed.Choose choose
        && List.of("extend", "end-now").contains(choose.way());
  }

  /** The action that the user takes. */
  public sealed interface Deed {
    /** Passes a gate. */
    record Approve() implements Deed {}

    /** Denies a gate. */
    record Deny(String reason) implements Deed {}

    /** Fills a form. */
    record Fill(SortedMap<String, Object> fields) implements Deed {
      public Fill {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
      }
    }

    /**
     * Chooses the way on for a held step.
     *
     * @param way one of {@code retry}, {@code skip}, {@code done}, {@code undo}, {@code abort}; for
     *     a timed change, {@code extend} or {@code end-now}
     * @param leave only for {@code abort}: leaves things as they are instead of undoing them
     * @param fields only for {@code done} and {@code retry}: fields of the output, or changed
     *     inputs
     * @param proof only for {@code done}: where it can be seen
     */
    record Choose(
        String way, String reason, boolean leave, SortedMap<String, Object> fields, String proof)
        implements Deed {
      public Choose {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
      }
    }

    /** Pauses the whole run for so long, whatever it asks or holds there, and resumes it. */
    record Pause(Duration time) implements Deed {}

    /** Says nothing, so that the approval request runs out of time. */
    record Silence() implements Deed {}
  }
}
