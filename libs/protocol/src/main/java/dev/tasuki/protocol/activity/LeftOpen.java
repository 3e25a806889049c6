package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What an attempt would leave at its target if it ended now. A handler notes this in its progress
 * before the request, so that the fence stores it in Temporal and any worker can clean up.
 *
 * @param id tells the handler what to clean up
 * @param warning tells responders what to do if no worker can, in whole sentences
 */
public record LeftOpen(Kind kind, String id, Text warning) {
  private static final String KEY = "tasuki-left-open";

  /** Decides when it is cleaned up. */
  public enum Kind {
    /** It is closed whenever no attempt is running, even during a pause. */
    @JsonProperty("access")
    ACCESS,
    /** The next attempt attaches to it. Otherwise it is stopped, and an undo waits for that. */
    @JsonProperty("work")
    WORK,
    /** As work, but it must not be cut short, so its cleanup only confirms that it has ended. */
    @JsonProperty("awaited")
    AWAITED,
    /** The next attempt uses it. Otherwise it is removed. It changes nothing by itself. */
    @JsonProperty("resource")
    RESOURCE;

    public boolean delaysUndo() {
      return this == WORK || this == AWAITED;
    }
  }

  public static Optional<LeftOpen> in(Map<String, Object> progress) {
    return Optional.ofNullable(progress.get(KEY)).map(it -> Json.convert(it, LeftOpen.class));
  }

  public Map<String, Object> addTo(Map<String, Object> progress) {
    Map<String, Object> all = new TreeMap<>(progress);
    all.put(KEY, this);
    return all;
  }

  /** Also removes the line for users, which was about what is now closed. */
  public static Map<String, Object> removeFrom(Map<String, Object> progress) {
    Map<String, Object> rest = LiveLine.addTo(progress, Text.EMPTY);
    rest.remove(KEY);
    return rest;
  }
}
