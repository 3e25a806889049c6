package dev.tasuki.attempt;

import dev.tasuki.incident.IncidentNotice;
import dev.tasuki.incident.IncidentView;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks to tell people one thing. It is repeated until it is answered.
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
