package dev.tasuki.workflows.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.base.Splitter;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.values.json.PackedJson;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.Collections;
import java.util.List;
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
 * @param packedRest the rest of a very long one. An earlier release would end a run whose input has
 *     a longer text than it reads, whereas it only stalls if the packed memory is cut short
 */
public record Carried(
    RunMemory memory,
    Lineage lineage,
    SortedMap<String, String> messages,
    Optional<String> packed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> packedRest) {
  private static final int LONGEST_PIECE = 16 << 20;

  public Carried {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
    packedRest = List.copyOf(packedRest);
  }

  public Carried(RunMemory memory, Lineage lineage, SortedMap<String, String> messages) {
    this(memory, lineage, messages, Optional.empty(), List.of());
  }

  /** Packs the memory of a run with loop items. */
  public static Carried of(RunMemory memory, Lineage lineage, SortedMap<String, String> messages) {
    if (!memory.isCarriedPacked()) {
      return new Carried(memory, lineage, messages);
    }
    List<String> pieces = Splitter.fixedLength(LONGEST_PIECE).splitToList(PackedJson.of(memory));
    return new Carried(
        memory.onlyRules(),
        lineage,
        messages,
        Optional.of(pieces.getFirst()),
        pieces.subList(1, pieces.size()));
  }

  /** The run's whole memory. */
  public RunMemory unpacked() {
    return packed
        .map(it -> PackedJson.unpack(it + String.join("", packedRest), RunMemory.class))
        .orElse(memory);
  }
}
