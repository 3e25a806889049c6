package dev.tasuki.starter.console.incident;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.ReportChart;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Tone;
import dev.tasuki.starter.console.form.ActionForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The page of an incident.
 *
 * @param first what the reader is asked for, and the usual orders
 * @param more the other orders
 * @param open what has to be dealt with before the incident is closed, or after it
 */
public record IncidentScreen(
    IncidentView incident,
    List<ActionForm> first,
    List<ActionForm> more,
    List<Item> open,
    boolean evidence) {
  /** A regulatory notification, a failed rollback, a cleanup item or an action item. */
  public record Item(String kind, String text, boolean done, List<ActionForm> actions) {}

  /** The open incidents, or with {@code all} also those closed lately. */
  public record Listing(List<IncidentView> incidents, boolean all, List<ActionForm> actions) {}

  /**
   * The report, as its PDF has it.
   *
   * @param words in the time zone of the report
   */
  public record Report(
      IncidentView incident,
      IncidentText text,
      Optional<ReportChart> chart,
      PageWords words,
      List<ActionForm> actions) {
    /** The sections, with neighbouring rows of a table together. */
    public List<List<IncidentText.Section>> blocks() {
      List<List<IncidentText.Section>> blocks = new ArrayList<>();
      boolean inTable = false;
      for (IncidentText.Section section : text.sections()) {
        boolean row = section.layout() == IncidentText.Layout.ROW;
        if (!(row && inTable)) {
          blocks.add(new ArrayList<>());
        }
        blocks.getLast().add(section);
        inTable = row;
      }
      return blocks;
    }
  }

  public static Tone tone(IncidentSeverity severity) {
    return switch (severity) {
      case SEV1 -> Tone.BAD;
      case SEV2 -> Tone.HELD;
      case SEV3 -> Tone.WAITING;
      case SEV4 -> Tone.IDLE;
    };
  }

  public static Tone tone(IncidentPhase phase) {
    return switch (phase) {
      case INVESTIGATING, IDENTIFIED, MITIGATING, MONITORING -> Tone.BUSY;
      case RESOLVED -> Tone.GOOD;
      case CLOSED -> Tone.IDLE;
    };
  }

  /** Whether the entry is a key event for a responder who joins late. */
  public static boolean leads(IncidentEntry entry) {
    return Set.of(
            IncidentEntry.Kind.OPENED,
            IncidentEntry.Kind.NEWS,
            IncidentEntry.Kind.OUTSIDE_NEWS,
            IncidentEntry.Kind.PHASE,
            IncidentEntry.Kind.SEVERITY,
            IncidentEntry.Kind.RAISED_BY_TIME,
            IncidentEntry.Kind.RUN_CHANGED)
        .contains(entry.kind());
  }
}
