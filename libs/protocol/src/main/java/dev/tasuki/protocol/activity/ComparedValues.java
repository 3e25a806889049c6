package dev.tasuki.protocol.activity;

import dev.tasuki.catalogue.Fidelity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a timed change has left. It travels as the facts of its undo, with one more entry that no
 * approval has. That entry holds the values that the action's own facts lack.
 */
public final class ComparedValues {
  private static final String ENTRY = "tasuki.values-left";

  private ComparedValues() {}

  /** The answer to {@link ActionPhase#VALUES} for an undo that can be compared. */
  public static Look of(Map<String, Object> facts, Map<String, String> further) {
    SortedMap<String, Object> all = new TreeMap<>(facts);
    all.put(ENTRY, new TreeMap<>(further));
    return Look.of(all, List.of(), Fidelity.NONE);
  }

  /** The answer for an undo that cannot be compared. */
  public static Look none() {
    return Look.of(new TreeMap<>(), List.of(), Fidelity.NONE);
  }

  public static boolean areIn(Look answer) {
    return answer.facts().containsKey(ENTRY);
  }

  /** The action's own facts, as they were directly after the change. */
  public static SortedMap<String, Object> factsOf(ActionCall undo) {
    SortedMap<String, Object> facts = new TreeMap<>(undo.approvedFacts().orElseThrow());
    facts.remove(ENTRY);
    return facts;
  }

  /** The further values; absent unless the call is an undo that has to compare. */
  public static Optional<Map<?, ?>> in(ActionCall call) {
    return call.approvedFacts().map(facts -> (Map<?, ?>) facts.get(ENTRY));
  }
}
