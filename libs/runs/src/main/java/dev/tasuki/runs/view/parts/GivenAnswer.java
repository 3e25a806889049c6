package dev.tasuki.runs.view.parts;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one person said at a gate or in a form, or ordered.
 *
 * @param path of the gate, the form or the held step; empty for an order to the whole run
 * @param revision of the approval request that was shown
 * @param what {@code approve}, {@code deny}, {@code break-glass}, {@code answer}, or the word of a
 *     way on
 * @param reason empty where none was given
 * @param fields of a form, by name
 * @param settled whether it answered the approval request, alone or with the others; false where
 *     more approvals were needed
 */
public record GivenAnswer(
    String path,
    int revision,
    String what,
    String person,
    Instant at,
    String reason,
    SortedMap<String, Object> fields,
    boolean settled) {
  public static final String APPROVE = "approve";
  public static final String DENY = "deny";
  public static final String BREAK_GLASS = "break-glass";
  public static final String ANSWER = "answer";

  public GivenAnswer {
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
  }

  /** Whether it was said at a gate. */
  public boolean atGate() {
    return List.of(APPROVE, DENY, BREAK_GLASS).contains(what);
  }
}
