package dev.tasuki.protocol.notice;

import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import java.util.List;

/** Asks the pager who has acknowledged these pages of an incident. */
public record SentPages(
    String incident, IncidentOpening opening, List<IncidentView.OpenCall> calls) {
  public SentPages {
    calls = List.copyOf(calls);
  }
}
