package dev.tasuki.activities.incident;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One incident of SEV3, which records what it is told. */
public final class RecordedIncidents implements IncidentAccess {
  public static final String ID = "INC-2026-0142";

  /** A Friday. */
  public static final Instant OPENED = Instant.parse("2026-11-20T03:00:00Z");

  final List<IncidentOpening> opened = new ArrayList<>();
  final SortedMap<String, IncidentCommand> told = new TreeMap<>();
  final SortedMap<String, List<String>> diagnoses = new TreeMap<>();
  Optional<String> open = Optional.empty();
  List<IncidentView.Obstacle> obstacles = List.of();

  public static IncidentView view(String restrictedTo, List<IncidentView.Obstacle> obstacles) {
    IncidentSeverity severity = IncidentSeverity.SEV3;
    return new IncidentView(
        ID,
        new IncidentOpening(
            "Checkout fails",
            "shop",
            List.of(),
            severity,
            "",
            false,
            restrictedTo,
            false,
            Optional.empty()),
        "aiko",
        OPENED,
        severity,
        OPENED,
        IncidentRules.DEFAULT.of(severity),
        IncidentPhase.INVESTIGATING,
        OPENED,
        Optional.empty(),
        "",
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "",
        new TreeMap<>(),
        List.of(),
        new TreeMap<>(),
        List.of(),
        List.of(),
        obstacles,
        Optional.empty(),
        Optional.empty(),
        1,
        List.of(),
        false);
  }

  @Override
  public String open(RunReference run, IncidentOpening opening, String key) {
    opened.add(opening);
    return ID;
  }

  @Override
  public Answer order(RunReference run, String incident, IncidentCommand command, String key) {
    return new Answer(told.putIfAbsent(key, command) == null, Text.EMPTY);
  }

  @Override
  public void diagnose(
      RunReference run, String incident, List<String> candidates, List<String> known, String key) {
    diagnoses.putIfAbsent(key, candidates);
  }

  @Override
  public IncidentView view(RunReference run, String incident) {
    return view("", obstacles);
  }

  @Override
  public Optional<String> openFor(RunReference run, String target, String service) {
    return open;
  }

  @Override
  public String channel(String incident) {
    return "";
  }
}
