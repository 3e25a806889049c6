package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.state.IncidentMemory.PendingCall;
import dev.tasuki.workflows.incident.state.IncidentMemory.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Pages responders, and pages again and more widely until one of them answers. */
final class IncidentPages {
  private static final String OWNER = "@owner";
  private static final int OPEN_CALLS = 20;

  /**
   * Once there is a commander, a page is sent this many times at the normal interval, and then
   * hourly.
   */
  private static final int QUICK_ROUNDS = 4;

  private static final Duration SLOWLY = Duration.ofHours(1);

  private final IncidentContext incident;
  private final IncidentMemory memory;
  private final AssignedCommand assigned;

  IncidentPages(IncidentContext incident) {
    this.incident = incident;
    this.memory = incident.memory;
    this.assigned = new AssignedCommand(incident);
  }

  /** Resolves {@code @owner} in the recipients. A restricted incident pages only its own group. */
  List<String> resolved(List<String> named) {
    String only = incident.origin.opening().restrictedTo();
    return only.isEmpty()
        ? named.stream()
            .flatMap(one -> one.equals(OWNER) ? incident.origin.owners().stream() : Stream.of(one))
            .distinct()
            .toList()
        : List.of(only);
  }

  /** Who opens it has answered for their groups. */
  void opened(Person opener) {
    List<String> first = resolved(incident.rule().call());
    boolean human = IncidentRecord.isHuman(opener);
    answeredFor(opener, first);
    boolean awaited = !human || (!first.isEmpty() && !IncidentContext.isAmong(opener, first));
    call(Purpose.SEVERITY, opener.name(), first, resolved(incident.rule().then()), "", awaited);
    if (incident.origin.opening().security()) {
      List<String> csirt =
          resolved(incident.origin.rules().csirt().stream().toList()).stream()
              .filter(group -> !first.contains(group))
              .toList();
      if (!csirt.isEmpty()) {
        call(
            Purpose.SECURITY,
            opener.name(),
            csirt,
            List.of(),
            "",
            !IncidentContext.isAmong(opener, csirt));
      }
    }
  }

  /** Pages the current severity's recipients for whom nobody has acknowledged yet. */
  void widen(String by) {
    List<String> to =
        Stream.concat(
                open(Purpose.SEVERITY).stream().flatMap(call -> call.to.stream()),
                resolved(incident.rule().call()).stream()
                    .filter(one -> !memory.answered.contains(one)))
            .distinct()
            .toList();
    end(Purpose.SEVERITY);
    if (!to.isEmpty() || memory.commander.isEmpty()) {
      call(Purpose.SEVERITY, by, to, resolved(incident.rule().then()), "", true);
    }
  }

  Runnable ask(Person person, IncidentCommand.Call asked) {
    String only = incident.origin.opening().restrictedTo();
    if (!only.isEmpty() && asked.who().startsWith("@") && !asked.who().equals(only)) {
      throw IncidentContext.refused(Text.of("incident.members-only", only));
    }
    if (memory.calls.size() >= OPEN_CALLS) {
      throw IncidentContext.refused(Text.of("incident.pages-open", OPEN_CALLS));
    }
    List<String> to = List.of(asked.who());
    return () -> {
      open(Purpose.ASKED).stream().filter(call -> call.to.equals(to)).forEach(this::end);
      call(Purpose.ASKED, person.name(), to, List.of(), asked.text(), true);
    };
  }

  /**
   * Makes the first round.
   *
   * @param awaited false to tell responders once
   */
  void call(
      Purpose purpose,
      String by,
      List<String> to,
      List<String> then,
      String text,
      boolean awaited) {
    memory.callsMade++;
    PendingCall call = new PendingCall();
    call.id = "call-" + memory.callsMade;
    call.purpose = purpose;
    call.to.addAll(to);
    if (purpose == Purpose.SEVERITY && assigned.lastResort(to).isPresent()) {
      // A first round that reaches nobody would only cost time.
      call.to.addAll(then.stream().filter(one -> !to.contains(one)).limit(1).toList());
      assigned.lastResort(call.to).ifPresent(call.to::add);
    }
    then.stream().filter(one -> !call.to.contains(one)).distinct().forEach(call.then::add);
    call.text = text;
    call.since = incident.now;
    if (purpose != Purpose.COMMAND && !call.to.isEmpty()) {
      incident.log(Kind.CALLED, by, String.join(", ", call.to), text);
    }
    if (purpose == Purpose.SEVERITY) {
      assigned.keepOrMoveTo(call.to);
    }
    round(call);
    if (awaited && repeats()) {
      memory.calls.add(call);
    }
  }

  private boolean repeats() {
    return memory.phase.active() && incident.rule().answerWithin().isPresent();
  }

  private void round(PendingCall call) {
    call.round++;
    // This round reaches everybody whom one that is still unsent was to reach.
    forget(call);
    boolean command = call.purpose == Purpose.COMMAND;
    // Who is offered the command is mostly in the channel already.
    boolean quiet =
        command
            && call.round == 1
            && incident.origin.announce()
            && memory.offer.filter(it -> it.why().equals(IncidentView.Offer.OFFERED)).isPresent();
    for (PagingMethod way : quiet ? List.of(PagingMethod.SLACK) : incident.rule().by()) {
      call.paged |= way == PagingMethod.PAGER;
      incident.send(
          notice(
              IncidentNotice.callKey(incident.id, call.id, call.round, way),
              command ? IncidentNotice.Kind.CALL_TO_COMMAND : IncidentNotice.Kind.CALL,
              call,
              way));
    }
    Duration wait = incident.rule().answerWithin().orElse(SLOWLY);
    boolean urgent =
        memory.commander.isEmpty() || call.round < QUICK_ROUNDS || !call.then.isEmpty();
    call.again = incident.now.plus(urgent || wait.compareTo(SLOWLY) > 0 ? wait : SLOWLY);
  }

  private IncidentNotice notice(
      String key, IncidentNotice.Kind kind, PendingCall call, PagingMethod way) {
    return new IncidentNotice(
        key,
        kind,
        call.to,
        way,
        call.id,
        call.text,
        Optional.empty(),
        Optional.empty(),
        call.round,
        incident.now);
  }

  private void forget(PendingCall call) {
    memory.outbox.removeIf(one -> one.round() > 0 && one.subject().equals(call.id));
  }

  Stream<Deadline> deadlines() {
    return memory.calls.stream().map(call -> new Deadline(call.again, () -> again(call)));
  }

  private void again(PendingCall call) {
    List<String> added = call.then.isEmpty() ? List.of() : List.of(call.then.removeFirst());
    call.to.addAll(added);
    incident.log(Kind.CALLED_AGAIN, "", String.join(", ", call.to), "");
    if (call.purpose == Purpose.SEVERITY) {
      assigned.moveTo(added);
    }
    round(call);
  }

  /** Only the last round counts: an earlier one did not go to those who were added since. */
  void reached(IncidentNotice notice, List<String> people) {
    if (notice.way() == PagingMethod.SLACK
        && open(Purpose.SEVERITY).stream()
            .anyMatch(call -> call.id.equals(notice.subject()) && call.round == notice.round())) {
      assigned.keepAmong(people);
    }
  }

  /** The pages that can be acknowledged in the pager. Requests to take command cannot. */
  List<IncidentView.OpenCall> paged() {
    return memory.calls.stream()
        .filter(call -> incident.origin.pagerTells() && call.paged)
        .filter(call -> call.purpose != Purpose.COMMAND)
        .map(IncidentPages::shown)
        .toList();
  }

  /** The pages that this responder's acknowledgement ends. */
  List<PendingCall> meantFor(Person person) {
    return memory.calls.stream()
        .filter(call -> call.purpose != Purpose.COMMAND)
        .filter(call ->
            IncidentContext.isAmong(person, call.to)
                || (call.purpose == Purpose.SEVERITY
                    && (memory.commander.isEmpty() || call.to.isEmpty())))
        .toList();
  }

  void answered(Person person, List<PendingCall> calls) {
    answeredFor(person, resolved(incident.rule().call()));
    for (PendingCall call : calls) {
      answeredFor(person, call.to);
      end(call);
    }
  }

  private void answeredFor(Person person, List<String> called) {
    called.stream()
        .filter(
            one -> IncidentContext.isAmong(person, List.of(one)) && !memory.answered.contains(one))
        .forEach(memory.answered::add);
  }

  List<PendingCall> open(Purpose purpose) {
    return memory.calls.stream().filter(call -> call.purpose == purpose).toList();
  }

  void end(Purpose purpose) {
    open(purpose).forEach(this::end);
  }

  /** Where the phase or the severity asks for no answers any more. */
  void endUnwanted() {
    if (!repeats()) {
      List.copyOf(memory.calls).forEach(this::end);
    }
  }

  private void end(PendingCall call) {
    memory.calls.remove(call);
    // Slack and mail wake nobody, and are how the others learn of it.
    memory.outbox.removeIf(one ->
        one.round() > 0
            && one.subject().equals(call.id)
            && (one.way() == PagingMethod.PAGER || one.way() == PagingMethod.PHONE));
    if (call.paged) {
      incident.send(
          notice(
              incident.id + ":" + call.id + ":over",
              IncidentNotice.Kind.CALL_OVER,
              call,
              PagingMethod.PAGER));
    }
  }

  List<IncidentView.OpenCall> shown() {
    return memory.calls.stream().map(IncidentPages::shown).toList();
  }

  private static IncidentView.OpenCall shown(PendingCall call) {
    return new IncidentView.OpenCall(call.id, call.to, call.since, call.round, call.again);
  }
}
