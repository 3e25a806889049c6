package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An incident with a clock that the test moves. After every step it must have a commander, and
 * forgets all but its memory.
 */
public final class SimulatedIncident {
  public static final Person HANAKO = new Person("hanako", List.of("@duty", "@sre"));
  public static final Person TARO = new Person("taro", List.of("@backup"));
  public static final Person CHIE = new Person("chie", List.of("@csirt"));
  public static final Person RUN = IncidentRecord.ofRun("triage:prod-a:abc");
  public static final String ID = "INC-2026-0001";
  static final Instant START = Instant.parse("2026-11-22T18:00:00Z");

  private final IncidentOrigin origin;
  private IncidentMachine machine;
  private int clicks;
  Instant now = START;

  /** What was sent, each as {@code MINUTE way kind recipients}. */
  final List<String> sent = new ArrayList<>();

  /** Whom the starter no longer finds in tasuki.yml. */
  final List<String> gone = new ArrayList<>();

  final List<String> keys = new ArrayList<>();
  final List<PagingMethod> down = new ArrayList<>();

  SimulatedIncident(Person opener, IncidentOpening opening) {
    this(origin(opener, opening, "open"));
  }

  SimulatedIncident(IncidentOrigin origin) {
    this.origin = origin;
    machine = new IncidentMachine(ID, origin, new IncidentMemory(), now);
    settle();
  }

  static SimulatedIncident openedBy(Person opener, IncidentSeverity severity) {
    return new SimulatedIncident(opener, opening(severity, ""));
  }

  public static IncidentOpening opening(IncidentSeverity severity, String restrictedTo) {
    return new IncidentOpening(
        "Checkout fails",
        "checkout",
        List.of("prod-a"),
        severity,
        "",
        false,
        restrictedTo,
        false,
        Optional.empty());
  }

  public static IncidentOrigin origin(Person opener, IncidentOpening opening, String click) {
    return origin(
        opener,
        opening,
        click,
        Map.of("@duty", "hanako", "@sre", "hanako", "@backup", "taro", "@csirt", "chie"));
  }

  static IncidentOrigin origin(
      Person opener, IncidentOpening opening, String click, Map<String, String> firstPeople) {
    IncidentRules shipped = IncidentRules.calling(List.of("@duty"), List.of("@backup"));
    IncidentRules rules =
        new IncidentRules(
            shipped.severities(),
            shipped.reporting(),
            Optional.of("@csirt"),
            shipped.silentCommander(),
            shipped.longestCommand());
    return new IncidentOrigin(
        opening,
        rules,
        List.of("@sre"),
        opener,
        click,
        START,
        true,
        IncidentOrigin.VERSION,
        new TreeMap<>(firstPeople),
        true);
  }

  Answer say(Person person, IncidentCommand command) {
    clicks++;
    return say(person, command, "click-" + clicks);
  }

  Answer say(Person person, IncidentCommand command, String click) {
    IncidentRecord order = new IncidentRecord(ID, command, person, click, now, gone);
    String before = Json.write(machine.memory());
    machine.check(order, now);
    if (!before.equals(Json.write(machine.memory()))) {
      throw new AssertionError("a check has changed the incident");
    }
    Answer answer = machine.order(order, now);
    settle();
    return answer;
  }

  void hear(IncidentRun run) {
    machine.heard(run, now);
    settle();
  }

  void passMinutes(long minutes) {
    Instant end = now.plus(Duration.ofMinutes(minutes));
    while (machine.nextDeadline().filter(at -> !at.isAfter(end)).isPresent()) {
      now = machine.nextDeadline().orElseThrow();
      settle();
    }
    now = end;
    settle();
  }

  void passDays(long days) {
    passMinutes(Duration.ofDays(days).toMinutes());
  }

  /** As while no worker runs. */
  void jumpMinutes(long minutes) {
    now = now.plus(Duration.ofMinutes(minutes));
    settle();
  }

  private void settle() {
    machine.passTo(now);
    if (machine.view().commander().isEmpty()) {
      throw new AssertionError("nobody commands at " + now);
    }
    for (PagingMethod way : PagingMethod.values()) {
      while (!down.contains(way) && machine.unsent(way).isPresent()) {
        IncidentNotice notice = machine.unsent(way).orElseThrow();
        keys.add(notice.key());
        sent.add(
            Duration.between(START, now).toMinutes()
                + " "
                + way.word()
                + " "
                + notice.kind().word()
                + " "
                + String.join(",", notice.to()));
        machine.told(notice, new IncidentTold(notice.to(), List.of(), Optional.empty()), now);
      }
    }
    machine =
        new IncidentMachine(
            ID, origin, Json.read(Json.write(machine.memory()), IncidentMemory.class), now);
  }

  List<String> sent(String part) {
    return sent.stream().filter(line -> line.contains(" " + part + " ")).toList();
  }

  IncidentMachine machine() {
    return machine;
  }

  IncidentView view() {
    return machine.view();
  }

  String commander() {
    return view().commander().map(IncidentView.Said::by).orElse("");
  }

  List<String> log() {
    return view().log().stream()
        .map(entry -> IncidentWords.entry(entry, List.of(), Locale.ENGLISH))
        .toList();
  }
}
