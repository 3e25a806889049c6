package dev.tasuki.protocol.incident;

import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentView;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks to tell users one thing. It is repeated until it is answered.
 *
 * @param view a brief one
 * @param messages as the last {@link IncidentPosted} said
 */
public record IncidentDelivery(
    IncidentView view, IncidentNotice notice, SortedMap<String, String> messages) {
  public IncidentDelivery {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }
}
