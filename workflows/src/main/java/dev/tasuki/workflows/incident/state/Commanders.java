package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.IncidentContext.refused;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentView.Offer;
import dev.tasuki.incidents.model.IncidentView.Said;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.state.IncidentMemory.PendingCall;
import dev.tasuki.workflows.incident.state.IncidentMemory.Purpose;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the incident commander after the first acknowledgement. From then on, the role moves only
 * when another responder takes it.
 */
final class Commanders {
  /**
   * A commander who stays on past the time limit is asked again after that limit divided by this
   * number.
   */
  private static final int KEPT_FOR_PART = 4;

  private final IncidentContext incident;
  private final IncidentMemory memory;
  private final IncidentPages calls;

  Commanders(IncidentContext incident, IncidentPages calls) {
    this.incident = incident;
    this.memory = incident.memory;
    this.calls = calls;
  }

  Runnable acknowledge(Person person) {
    List<PendingCall> meant = calls.meantFor(person);
    boolean back = incident.commands(person) && memory.reminded.isPresent();
    if (meant.isEmpty() && memory.commander.isPresent() && !back) {
      throw refused(
          mayTake(person)
              ? Text.of("incident.use-take")
              : Text.of("incident.no-page", incident.commander().getFirst()));
    }
    return () -> acknowledged(person, meant);
  }

  /**
   * Handles an acknowledgement by phone keypad. It never takes command from an existing commander.
   */
  void acknowledgedByPhone(String name, String call) {
    List<PendingCall> meant =
        memory.calls.stream()
            .filter(one -> one.id.equals(call) && one.purpose != Purpose.COMMAND)
            .toList();
    if (!meant.isEmpty()) {
      acknowledged(new Person(name, List.of()), meant);
    }
  }

  /**
   * Acknowledges only this page, since the responder has seen no other.
   *
   * @return false if the page is open and not addressed to this responder
   */
  boolean acknowledgedInPager(Person person, String call) {
    List<PendingCall> meant =
        calls.meantFor(person).stream().filter(one -> one.id.equals(call)).toList();
    if (!meant.isEmpty()) {
      acknowledged(person, meant);
    }
    return memory.calls.stream().noneMatch(one -> one.id.equals(call));
  }

  private void acknowledged(Person person, List<PendingCall> meant) {
    incident.announce(Kind.ACKNOWLEDGED, person.name(), "", "");
    calls.answered(person, meant);
    if (memory.commander.isEmpty()) {
      command(person, "");
    }
  }

  void command(Person person, String text) {
    String before = String.join("", incident.commander());
    memory.commander = Optional.of(new Said(person.name(), incident.now, text));
    memory.commandEnds = incident.now.plus(incident.origin.rules().longestCommand());
    memory.reminded = Optional.empty();
    if (memory.deputy.equals(person.name())) {
      memory.deputy = "";
    }
    withdraw();
    incident.announce(Kind.COMMAND_TAKEN, person.name(), before, text);
  }

  Runnable handOver(Person person, IncidentCommand.HandOver offer) {
    if (memory.commander.isEmpty()) {
      throw refused(Text.of("incident.use-acknowledge"));
    }
    incident.requireCommander(person, false);
    if (offer.to().equals(person.name())) {
      if (memory.offer.isEmpty()) {
        throw refused(Text.of("incident.already-commander"));
      }
      return () -> keep(person);
    }
    if (offer.situation().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("incident.no-situation"));
    }
    List<String> to = List.of(offer.to());
    return () -> {
      incident.log(
          Kind.HAND_OVER_OFFERED,
          person.name(),
          offer.to(),
          Stream.of(
                  offer.situation(),
                  offer.hypothesis(),
                  offer.next(),
                  offer.nextAt().map(Instant::toString).orElse(""))
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(" · ")));
      open(
          new Offer(
              to,
              Offer.OFFERED,
              incident.now,
              offer.situation(),
              offer.hypothesis(),
              offer.next(),
              offer.nextAt()),
          List.of());
    };
  }

  private void keep(Person person) {
    withdraw();
    if (!memory.commandEnds.isAfter(incident.now)) {
      memory.commandEnds =
          incident.now.plus(incident.origin.rules().longestCommand().dividedBy(KEPT_FOR_PART));
    }
    incident.announce(Kind.HAND_OVER_WITHDRAWN, person.name(), "", "");
  }

  private void open(Offer offer, List<String> then) {
    withdraw();
    memory.offer = Optional.of(offer);
    calls.call(Purpose.COMMAND, "", offer.to(), then, offer.situation(), true);
  }

  void withdraw() {
    memory.offer = Optional.empty();
    calls.end(Purpose.COMMAND);
  }

  Runnable take(Person person, IncidentCommand.Take take) {
    if (incident.commands(person)) {
      throw refused(Text.of("incident.already-commander"));
    }
    if (memory.commander.isPresent() && !mayTake(person)) {
      throw refused(Text.of("incident.not-offered", incident.commander().getFirst()));
    }
    List<PendingCall> meant = calls.meantFor(person);
    return () -> {
      calls.answered(person, meant);
      command(person, take.text());
    };
  }

  /**
   * Whether this responder may take command. If the commander is unresponsive or was removed,
   * anybody may, since those who are paged may be unavailable too.
   */
  private boolean mayTake(Person person) {
    return !incident.commands(person)
        && (incident.commanderIsGone()
            || offer()
                .filter(it ->
                    it.why().equals(Offer.SILENT)
                        || it.to().isEmpty()
                        || IncidentContext.isAmong(person, it.to()))
                .isPresent());
  }

  /** The open hand-over offer, addressed to everybody who has been paged for it. */
  Optional<Offer> offer() {
    List<String> called =
        calls.open(Purpose.COMMAND).stream().flatMap(call -> call.to.stream()).toList();
    return memory.offer.map(it ->
        called.isEmpty()
            ? it
            : new Offer(
                called,
                it.why(),
                it.at(),
                it.situation(),
                it.hypothesis(),
                it.next(),
                it.nextAt()));
  }

  Runnable deputy(Person person, IncidentCommand.Deputy deputy) {
    incident.requireCommander(person, false);
    if (incident.commander().contains(deputy.person())) {
      throw refused(Text.of("incident.already-commander"));
    }
    return () -> {
      memory.deputy = deputy.person();
      incident.announce(Kind.DEPUTY, person.name(), deputy.person(), "");
    };
  }

  /** Any command that counts shows that its sender is there. */
  void heard(Person person) {
    if (incident.commands(person)) {
      memory.reminded = Optional.empty();
      if (offered(Offer.SILENT)) {
        keep(person);
      }
    }
  }

  private boolean offered(String why) {
    return memory.offer.filter(it -> it.why().equals(why)).isPresent();
  }

  Stream<Deadline> deadlines() {
    if (memory.commander.isEmpty()
        || !memory.phase.active()
        || incident.rule().answerWithin().isEmpty()) {
      return Stream.empty();
    }
    Optional<Deadline> silent =
        memory
            .reminded
            .filter(_ -> !offered(Offer.SILENT))
            .map(at ->
                new Deadline(
                    at.plus(incident.origin.rules().silentCommander()),
                    () -> relieve(Offer.SILENT, Kind.COMMANDER_SILENT)));
    return Stream.concat(
        silent.stream(),
        memory.offer.isPresent()
            ? Stream.empty()
            : Stream.of(
                new Deadline(
                    memory.commandEnds, () -> relieve(Offer.TOO_LONG, Kind.COMMAND_TOO_LONG))));
  }

  /**
   * Offers command first to the deputy and the responders who already have an offer, and then to
   * the on-call responders.
   */
  private void relieve(String why, Kind kind) {
    List<String> onCall = calls.resolved(incident.rule().call());
    List<String> first =
        Stream.concat(offer().stream().flatMap(it -> it.to().stream()), Stream.of(memory.deputy))
            .filter(one -> !one.isEmpty())
            .distinct()
            .toList();
    Optional<Offer> before = memory.offer;
    incident.announce(kind, "", incident.commander().getFirst(), "");
    open(
        new Offer(
            first.isEmpty() ? onCall : first,
            why,
            incident.now,
            before.map(Offer::situation).or(() -> memory.news.map(Said::text)).orElse(""),
            before.map(Offer::hypothesis).orElse(""),
            before.map(Offer::next).orElse(""),
            before.flatMap(Offer::nextAt)),
        Stream.concat(onCall.stream(), calls.resolved(incident.rule().then()).stream()).toList());
  }
}
