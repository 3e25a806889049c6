package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a run takes along into its next execution when its history has grown long.
 *
 * @param messages the run's messages to users, as {@link Announcements} keeps them
 */
public record Carried(RunMemory memory, Lineage lineage, SortedMap<String, String> messages) {
  public Carried {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }
}
