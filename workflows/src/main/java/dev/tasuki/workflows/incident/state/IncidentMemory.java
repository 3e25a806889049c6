package dev.tasuki.workflows.incident.state;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentView.NotificationClock;
import dev.tasuki.incidents.model.IncidentView.Offer;
import dev.tasuki.incidents.model.IncidentView.Prevention;
import dev.tasuki.incidents.model.IncidentView.Said;
import dev.tasuki.incidents.model.IncidentView.Signature;
import dev.tasuki.incidents.rule.IncidentSeverity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All that an incident remembers, and carries into its next execution. Every deadline is a time in
 * here, so none depends on a timer. A new field gets a default that means "as before".
 */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
public final class IncidentMemory {
  Instant opened = Instant.EPOCH;
  IncidentSeverity severity = IncidentSeverity.SEV4;
  Instant severitySince = Instant.EPOCH;
  IncidentPhase phase = IncidentPhase.INVESTIGATING;
  Instant phaseSince = Instant.EPOCH;

  /** Since when the failure has gone on at this severity. */
  Instant acuteSince = Instant.EPOCH;

  Optional<Said> commander = Optional.empty();

  /**
   * The responder being paged, who is provisional commander while there is no {@link #commander}.
   */
  Optional<Said> assigned = Optional.empty();

  String deputy = "";
  Optional<Offer> offer = Optional.empty();
  Instant commandEnds = Instant.EPOCH;

  /** When the commander was first reminded since they last said anything. */
  Optional<Instant> reminded = Optional.empty();

  List<PendingCall> calls = new ArrayList<>();
  int callsMade;

  /** Members and groups for whom somebody has answered. */
  List<String> answered = new ArrayList<>();

  Optional<Said> news = Optional.empty();
  Cadence inside = new Cadence();
  Cadence outside = new Cadence();

  List<IncidentRun> runs = new ArrayList<>();

  /** Open runs that say nothing by themselves. */
  List<String> watched = new ArrayList<>();

  List<Loose> loose = new ArrayList<>();
  int looseMade;

  SortedMap<String, String> links = new TreeMap<>();
  SortedMap<String, String> fields = new TreeMap<>();
  List<Prevention> prevention = new ArrayList<>();
  List<NotificationClock> duties = new ArrayList<>();

  /**
   * A regulatory notification's name, or an action item's number → when it was last called to mind.
   */
  SortedMap<String, Instant> dutiesReminded = new TreeMap<>();

  SortedMap<String, Instant> todosReminded = new TreeMap<>();

  Optional<Said> closed = Optional.empty();
  Optional<Signature> signature = Optional.empty();

  List<IncidentEntry> log = new ArrayList<>();
  int revision;
  int journalled;

  /** Digests of the last commands' senders and click ids. */
  List<String> clicks = new ArrayList<>();

  List<IncidentNotice> outbox = new ArrayList<>();
  int noticesMade;
  String channel = "";
  SortedMap<String, String> messages = new TreeMap<>();

  /** An unacknowledged page. */
  @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
  static final class PendingCall {
    String id = "";
    Purpose purpose = Purpose.ASKED;
    List<String> to = new ArrayList<>();

    /** The escalation list. Each round pages one more of them. */
    List<String> then = new ArrayList<>();

    String text = "";
    Instant since = Instant.EPOCH;
    Instant again = Instant.EPOCH;
    int round;
    boolean paged;
  }

  /** Why responders are paged. */
  enum Purpose {
    SEVERITY,
    SECURITY,
    ASKED,
    COMMAND
  }

  /** When one kind of status update is due. */
  @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
  static final class Cadence {
    Optional<Instant> due = Optional.empty();

    /** When the commander is reminded next. */
    Optional<Instant> reminder = Optional.empty();

    boolean overdue;
  }

  /**
   * A failed rollback or a cleanup item.
   *
   * @param change path of the step that made it; empty for what a run has found
   */
  record Loose(IncidentView.Obstacle obstacle, String change, String action, String target) {}
}
