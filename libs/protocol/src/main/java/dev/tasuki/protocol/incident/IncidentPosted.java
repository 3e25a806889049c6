package dev.tasuki.protocol.incident;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where an incident stands in Slack.
 *
 * @param messages whatever the next call needs to know
 */
public record IncidentPosted(String channel, SortedMap<String, String> messages) {
  public IncidentPosted {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }
}
