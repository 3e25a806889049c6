package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.values.json.PackedJson;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a run takes along into its next execution when its history has grown long.
 *
 * @param memory only the number of the run's rules if it is packed, so that an earlier release
 *     stalls
 * @param messages the run's messages to users, as {@link Announcements} keeps them
 * @param packed a large memory, as {@link PackedJson} writes it
 */
public record Carried(
    RunMemory memory,
    Lineage lineage,
    SortedMap<String, String> messages,
    Optional<String> packed) {
  public Carried {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }

  public Carried(RunMemory memory, Lineage lineage, SortedMap<String, String> messages) {
    this(memory, lineage, messages, Optional.empty());
  }

  /** Packs the memory of a run with loop items. */
  public static Carried of(RunMemory memory, Lineage lineage, SortedMap<String, String> messages) {
    if (!memory.isCarriedPacked()) {
      return new Carried(memory, lineage, messages);
    }
    return new Carried(
        memory.onlyRules(),
        lineage,
        messages,
        Optional.of(PackedJson.pack(PackedJson.json(memory))));
  }

  /** The run's whole memory. */
  public RunMemory unpacked() {
    return packed.map(it -> PackedJson.unpack(it, RunMemory.class)).orElse(memory);
  }
}
