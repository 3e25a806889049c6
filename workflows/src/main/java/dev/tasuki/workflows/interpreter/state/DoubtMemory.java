package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Why a diagnosis confirms no cause, or why a child's result is not covered, by the path of its
 * step.
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class DoubtMemory {
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private final SortedMap<String, Text> doubts = new TreeMap<>();

  /** What each step has diagnosed, once it has confirmed a cause. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private final SortedMap<String, String> confirmed = new TreeMap<>();

  public SortedMap<String, Text> byPath() {
    return Collections.unmodifiableSortedMap(doubts);
  }

  public void raise(String path, Text why) {
    doubts.put(path, why);
  }

  /** The doubt of a parent is kept at the empty path. */
  public void inherit(Text ofParent) {
    raise("", ofParent);
  }

  public void dismiss(String path) {
    doubts.remove(path);
  }

  public void confirm(String path, String subject) {
    dismiss(path);
    confirmed.put(path, subject);
  }

  public boolean wasConfirmedBy(String path) {
    return confirmed.containsKey(path);
  }

  public boolean wasConfirmedFor(String subject) {
    return confirmed.containsValue(subject);
  }
}
