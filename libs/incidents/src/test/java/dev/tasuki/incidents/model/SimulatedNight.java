package dev.tasuki.incidents.model;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentView.NotificationClock;
import dev.tasuki.incidents.model.IncidentView.Said;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The view of an incident that is written line by line; times are minutes after its opening. */
public final class SimulatedNight {
  /** 02:10 in Tokyo. */
  public static final Instant OPENED = Instant.parse("2026-11-21T17:10:00Z");

  public static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");
  public static final String RUN = "release-rollback:prod-a:7f3ak29q5d";

  public final SortedMap<String, String> fields = new TreeMap<>();
  public final List<IncidentRun> runs = new ArrayList<>();
  public final List<IncidentView.Prevention> prevention = new ArrayList<>();
  public final List<NotificationClock> duties = new ArrayList<>();
  public final List<IncidentView.Obstacle> obstacles = new ArrayList<>();
  public String title = "Checkout answers 5xx";
  public String openedBy = "alert:am";
  public boolean drill;
  public Optional<IncidentView.Signature> signature = Optional.empty();
  public Optional<IncidentView.Offer> offer = Optional.empty();
  private final List<IncidentEntry> log = new ArrayList<>();

  public SimulatedNight() {
    at(0, Kind.OPENED, "alert:am", "SEV2", "");
  }

  /** A whole night, closed and not signed. */
  public static SimulatedNight whole() {
    SimulatedNight night =
        new SimulatedNight()
            .at(0, Kind.CALLED, "", "@duty:incident", "")
            .at(5, Kind.CALLED_AGAIN, "", "@duty:incident:backup", "")
            .at(7, Kind.ACKNOWLEDGED, "ben", "", "")
            .at(7, Kind.COMMAND_TAKEN, "ben", "", "")
            .at(9, Kind.FACT, "ben", "", "02:00 のリリース直後から 5xx が増加")
            .at(12, Kind.SEVERITY, "ben", "SEV1", "every payment fails")
            .at(14, Kind.NEWS, "ben", "", "We roll the release back")
            .at(15, Kind.PHASE, "ben", "mitigating", "")
            .at(20, Kind.HAND_OVER_OFFERED, "ben", "aiko", "")
            .at(21, Kind.COMMAND_TAKEN, "aiko", "ben", "")
            .at(22, Kind.RUN_APPROVED, "aiko", RUN, "Roll checkout back?")
            .at(23, Kind.RUN_CHANGED, "", RUN, "rolls checkout back to revision 41")
            .at(30, Kind.PHASE, "aiko", "monitoring", "")
            .at(31, Kind.OUTSIDE_NEWS, "aiko", "", "Payments work again")
            .at(32, Kind.ATTACHED, "ben", "https://grafana.example.com/d/shop", "Error rate")
            .at(61, Kind.PHASE, "aiko", "resolved", "")
            .at(600, Kind.CLOSED, "aiko", "", "");
    night.runs.add(run(RUN, "execute", "done", 23, UndoState.REGISTERED, "approve", "aiko"));
    night.fields.putAll(
        Map.of(
            "occurred",
            minute(-10).toString(),
            "cause",
            "接続プールの上限が 5 に下がっていた。\nレビューで見落とした。",
            "scope",
            "All payments for 40 minutes"));
    night.prevention.add(
        new IncidentView.Prevention(
            1,
            "Load test before releases",
            "@shop",
            minute(10_000),
            "OPS-7",
            minute(500),
            Optional.empty()));
    night.duties.add(
        new NotificationClock(
            IncidentRules.DEFAULT.notificationsOf("card-data").getFirst(),
            minute(40),
            minute(1_480),
            Optional.of(new Said("aiko", minute(90), "no card data left the system")),
            true));
    return night;
  }

  public static Instant minute(int minutes) {
    return OPENED.plus(Duration.ofMinutes(minutes));
  }

  /** A run with a ticket and one real change, which somebody decided a minute before. */
  public static IncidentRun run(
      String id,
      String mode,
      String state,
      int changed,
      UndoState undo,
      String verdict,
      String by) {
    return new IncidentRun(
        id,
        id.split(":", -1)[0],
        "Roll a release back",
        "prod-a",
        mode,
        "ben",
        minute(changed - 5),
        Optional.of(minute(changed + 2)),
        state,
        Text.unkeyed(state + ": It is over."),
        List.of(),
        List.of(
            new RunChange(
                "note",
                "ticket.create",
                "opens a ticket",
                true,
                UndoState.NONE,
                List.of(),
                minute(changed - 4),
                Optional.empty()),
            new RunChange(
                "back",
                "kubernetes.rollout",
                "rolls checkout back to revision 41",
                true,
                undo,
                List.of(by),
                minute(changed),
                Optional.empty())),
        List.of(
            new GivenAnswer(
                "back", 1, verdict, by, minute(changed - 1), "", new TreeMap<>(), true)),
        List.of(new StoredEvidence("before", "The pods before", "sha256:" + "ab".repeat(32))),
        Optional.empty());
  }

  public SimulatedNight at(int minutes, Kind kind, String by, String subject, String text) {
    log.add(
        new IncidentEntry(log.size() + 1, minute(minutes), kind, by, subject, Text.unkeyed(text)));
    return this;
  }

  public IncidentView view() {
    IncidentSeverity severity =
        last(Kind.SEVERITY)
            .flatMap(it -> IncidentSeverity.of(it.subject()))
            .orElse(IncidentSeverity.SEV2);
    IncidentPhase phase =
        last(Kind.CLOSED)
            .map(_ -> IncidentPhase.CLOSED)
            .or(() -> last(Kind.PHASE).flatMap(it -> IncidentPhase.of(it.subject())))
            .orElse(IncidentPhase.INVESTIGATING);
    return new IncidentView(
        "INC-2026-0142",
        new IncidentOpening(
            title,
            "checkout",
            List.of("prod-a"),
            IncidentSeverity.SEV2,
            "",
            false,
            "",
            drill,
            Optional.empty()),
        openedBy,
        OPENED,
        severity,
        last(Kind.SEVERITY).map(IncidentEntry::at).orElse(OPENED),
        IncidentRules.DEFAULT.of(severity),
        phase,
        OPENED,
        said(Kind.COMMAND_TAKEN),
        "",
        offer,
        List.of(),
        said(Kind.NEWS),
        Optional.of(minute(30)).filter(_ -> phase.active()),
        Optional.empty(),
        "",
        new TreeMap<>(),
        runs,
        fields,
        prevention,
        duties,
        obstacles,
        said(Kind.CLOSED),
        signature,
        log.size(),
        log,
        false);
  }

  private Optional<IncidentEntry> last(Kind kind) {
    return log.reversed().stream().filter(entry -> entry.kind() == kind).findFirst();
  }

  private Optional<Said> said(Kind kind) {
    return last(kind).map(entry -> new Said(entry.by(), entry.at(), entry.text()));
  }
}
