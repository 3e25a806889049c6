package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** What attempts have left open, and the warnings about it. An item and its warning share a key. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class LeftOpenMemory {
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private final SortedMap<String, CleanUpMemory> cleanUps = new TreeMap<>();

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private final SortedMap<String, Text> leftOpen = new TreeMap<>();

  public SortedMap<String, CleanUpMemory> items() {
    return Collections.unmodifiableSortedMap(cleanUps);
  }

  public SortedMap<String, Text> warnings() {
    return Collections.unmodifiableSortedMap(leftOpen);
  }

  /** Records an item, or the next stage of its cleanup. */
  public void track(String key, CleanUpMemory item) {
    cleanUps.put(key, item);
  }

  /** Shows a warning until its key is closed, and returns whether it is the first for that key. */
  public boolean warn(String key, Text warning) {
    return leftOpen.put(key, warning) == null;
  }

  /** Forgets an item, and withdraws its warning. */
  public void close(String key) {
    cleanUps.remove(key);
    leftOpen.remove(key);
  }
}
