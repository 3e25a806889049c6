package dev.tasuki.sandbox.slack;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.starter.incident.IncidentService;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** One incident that stands as a test says, and records what it is told. */
public final class RecordingIncidents implements IncidentService, IncidentAccess {
  public static final String ID = "INC-2026-0142";

  final List<IncidentCommand> told = new CopyOnWriteArrayList<>();
  final List<IncidentOpening> opened = new CopyOnWriteArrayList<>();
  private final Instant at = Instant.now();
  volatile Runnable beforeOrder = () -> {};
  public volatile String title = "Checkout fails";
  public volatile String restrictedTo = "";
  public volatile String channel = "";
  public volatile List<IncidentRun> runs = List.of();

  /** With one of each thing that a command can be about. */
  public IncidentView view() {
    IncidentSeverity severity = IncidentSeverity.SEV2;
    IncidentRules rules = IncidentRules.DEFAULT;
    return new IncidentView(
        ID,
        new IncidentOpening(
            title,
            "shop",
            List.of("prod-a"),
            severity,
            "",
            false,
            restrictedTo,
            false,
            Optional.empty()),
        "alice",
        at,
        severity,
        at,
        rules.of(severity),
        IncidentPhase.INVESTIGATING,
        at,
        Optional.empty(),
        "",
        Optional.empty(),
        List.of(new IncidentView.OpenCall("call-1", List.of("bob"), at, 1, at)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        channel,
        new TreeMap<>(),
        runs,
        new TreeMap<>(),
        List.of(new IncidentView.Prevention(1, title, "bob", at, "", at, Optional.empty())),
        List.of(
            new IncidentView.NotificationClock(
                rules.notificationsOf("card-data").getFirst(), at, at, Optional.empty(), false)),
        List.of(new IncidentView.Obstacle("D1", IncidentView.Cause.DEBT, Views.RUN, title)),
        Optional.empty(),
        Optional.empty(),
        7,
        List.of(),
        false);
  }

  @Override
  public IncidentView open(Person person, IncidentOpening opening, String clickId) {
    opened.add(opening);
    return view();
  }

  @Override
  public String open(RunReference run, IncidentOpening opening, String key) {
    throw new AssertionError("Slack opens nothing for a run");
  }

  @Override
  public Answer order(Person person, String incident, IncidentCommand command, String clickId) {
    beforeOrder.run();
    told.add(command);
    return new Answer(true, Text.literal("Recorded " + told.size() + "."));
  }

  @Override
  public Answer order(RunReference run, String incident, IncidentCommand command, String key) {
    throw new AssertionError("Slack commands nothing for a run");
  }

  @Override
  public void diagnose(
      RunReference run, String incident, List<String> candidates, List<String> known, String key) {
    throw new AssertionError("Slack starts no diagnoses for a run");
  }

  @Override
  public IncidentView view(Person person, String incident) {
    if (!List.of(ID, "142").contains(incident)) {
      throw IncidentIds.unknown(incident);
    }
    return view();
  }

  @Override
  public IncidentView view(RunReference run, String incident) {
    return view();
  }

  @Override
  public List<IncidentView> list(Person person, boolean all) {
    return List.of(view());
  }

  @Override
  public Optional<String> inChannel(Person person, String asked) {
    return Optional.of(ID).filter(_ -> asked.equals(channel));
  }

  @Override
  public Optional<String> openFor(RunReference run, String target, String service) {
    return Optional.of(ID);
  }

  @Override
  public String channel(String incident) {
    return channel;
  }
}
