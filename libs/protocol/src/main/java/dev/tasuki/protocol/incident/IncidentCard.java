package dev.tasuki.protocol.incident;

import dev.tasuki.incidents.model.IncidentView;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks to see that an incident has its channel and an up-to-date card.
 *
 * @param view a brief one
 * @param messages as the last {@link IncidentPosted} said
 */
public record IncidentCard(IncidentView view, SortedMap<String, String> messages) {
  public IncidentCard {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }

  /** The answer where there is no Slack, and so no card: a webhook cannot edit a message. */
  public IncidentPosted notShown() {
    return new IncidentPosted(view.channel(), messages);
  }
}
