package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.IncidentContext.refused;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentView.NotificationClock;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.NotificationRule;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clocks of regulatory notifications. Users are reminded at the start, at 50 % and 80 % of the
 * time, on the morning of the last calendar day, at the deadline, and daily afterwards.
 */
final class RegulatoryNotifications {
  private static final List<Integer> PERCENTS = List.of(50, 80, 100);
  private static final Duration DAY = Duration.ofDays(1);

  private static final LocalTime MORNING = LocalTime.of(9, 0);

  private final IncidentContext incident;
  private final IncidentMemory memory;
  private final SeverityAndPhase severity;

  RegulatoryNotifications(IncidentContext incident, SeverityAndPhase severity) {
    this.incident = incident;
    this.memory = incident.memory;
    this.severity = severity;
  }

  /**
   * Starts the deadlines of a trigger. Repeating it with an earlier time moves them earlier; they
   * never move later.
   */
  Runnable aware(Person person, IncidentCommand.Aware aware) {
    List<NotificationRule> applicable = incident.origin.rules().notificationsOf(aware.trigger());
    if (applicable.isEmpty()) {
      throw refused(
          Text.of(
              "incident.no-trigger",
              aware.trigger(),
              String.join(", ", incident.origin.rules().triggers())));
    }
    Instant known = aware.since().filter(incident.now::isAfter).orElse(incident.now);
    List<NotificationRule> started =
        applicable.stream()
            .filter(notification ->
                find(notification.name()).filter(it -> !it.known().isAfter(known)).isEmpty())
            .toList();
    if (started.isEmpty()) {
      throw refused(Text.of("incident.deadlines-started", aware.trigger()));
    }
    return () -> {
      incident.announce(Kind.AWARE, person.name(), aware.trigger(), aware.text());
      for (NotificationRule notification : started) {
        Optional<NotificationClock> before = find(notification.name());
        NotificationClock clock =
            new NotificationClock(
                notification,
                known,
                notification.deadline(known),
                before.flatMap(NotificationClock::answered),
                before.filter(NotificationClock::waived).isPresent());
        put(clock);
        memory.dutiesReminded.remove(notification.name());
        if (clock.answered().isEmpty()) {
          remind(clock);
        }
      }
      severity.raiseToWorst(person.name(), aware.trigger());
    };
  }

  Runnable reported(Person person, IncidentCommand.Reported reported) {
    NotificationClock clock = unanswered(reported.duty());
    if (reported.proof().isBlank()) {
      throw new RunbookException(RunbookError.PROOF_MISSING, Text.of("incident.no-evidence"));
    }
    return () -> answer(clock, person, reported.proof(), false);
  }

  /**
   * Waives a notification. Only its owner may, or the commander if the owner is unset, may not see
   * the incident, or was removed.
   */
  Runnable waive(Person person, IncidentCommand.Waive waive) {
    NotificationClock clock = unanswered(waive.duty());
    List<String> owner = owner(clock);
    if (incident.gone.containsAll(owner)) {
      incident.requireCommander(person, false);
    } else if (!IncidentContext.isAmong(person, owner)) {
      throw refused(Text.of("incident.owner-only", owner.getFirst()));
    }
    if (waive.reason().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("incident.no-waiver-reason"));
    }
    return () -> answer(clock, person, waive.reason(), true);
  }

  private List<String> owner(NotificationClock clock) {
    String only = incident.origin.opening().restrictedTo();
    String owner = clock.duty().owner();
    return owner.isEmpty() || !(only.isEmpty() || only.equals(owner)) ? List.of() : List.of(owner);
  }

  private void answer(NotificationClock clock, Person person, String text, boolean waived) {
    put(
        new NotificationClock(
            clock.duty(),
            clock.known(),
            clock.deadline(),
            Optional.of(new IncidentView.Said(person.name(), incident.now, text)),
            waived));
    incident.announce(
        waived ? Kind.DUTY_WAIVED : Kind.DUTY_REPORTED, person.name(), clock.duty().name(), text);
  }

  private void put(NotificationClock clock) {
    memory.duties.removeIf(it -> it.duty().name().equals(clock.duty().name()));
    memory.duties.add(clock);
    memory.duties.sort(
        Comparator.comparing(NotificationClock::deadline).thenComparing(it -> it.duty().name()));
  }

  private Optional<NotificationClock> find(String name) {
    return memory.duties.stream().filter(it -> it.duty().name().equals(name)).findFirst();
  }

  private NotificationClock unanswered(String name) {
    return find(name)
        .filter(it -> it.answered().isEmpty())
        .orElseThrow(() -> refused(Text.of("incident.no-notification", name)));
  }

  private Stream<NotificationClock> running() {
    return memory.duties.stream().filter(it -> it.answered().isEmpty());
  }

  List<NotificationClock> shown() {
    return memory.duties.stream().map(this::recounted).toList();
  }

  boolean miscounted() {
    return !shown().equals(memory.duties);
  }

  void recount() {
    shown().forEach(this::put);
  }

  /**
   * An incident of an earlier version has elapsed time where the law counts calendar days, which
   * ends too late. What is answered or closed stays as it was recorded.
   */
  private NotificationClock recounted(NotificationClock clock) {
    NotificationRule notification = clock.duty();
    boolean miscounted =
        incident.origin.version() < IncidentOrigin.CALENDAR_DAYS
            && clock.answered().isEmpty()
            && memory.closed.isEmpty()
            && notification.within().equals(Duration.ofDays(notification.within().toDays()));
    return IncidentRules.calendarOf(notification.name())
        .filter(_ -> miscounted)
        .map(notification::countedBy)
        .map(it ->
            new NotificationClock(
                it, clock.known(), it.deadline(clock.known()), Optional.empty(), false))
        .orElse(clock);
  }

  Stream<IncidentView.Obstacle> obstacles() {
    return running()
        .map(it -> new IncidentView.Obstacle(it.duty().name(), IncidentView.Cause.DUTY, "", ""));
  }

  Stream<Deadline> deadlines() {
    return running().map(clock -> new Deadline(next(clock), () -> remind(clock)));
  }

  private Instant next(NotificationClock clock) {
    Instant last = memory.dutiesReminded.getOrDefault(clock.duty().name(), clock.known());
    Duration whole = Duration.between(clock.known(), clock.deadline());
    Optional<Instant> lastMorning =
        clock
            .duty()
            .calendar()
            .map(days -> clock.deadline().atZone(days.zone()).with(MORNING).toInstant());
    return Stream.concat(
            PERCENTS.stream()
                .map(percent -> clock.known().plus(whole.multipliedBy(percent).dividedBy(100))),
            lastMorning.stream())
        .filter(last::isBefore)
        .min(Comparator.naturalOrder())
        .orElse(last.plus(DAY));
  }

  private void remind(NotificationClock clock) {
    String name = clock.duty().name();
    Instant last = memory.dutiesReminded.getOrDefault(name, clock.known());
    memory.dutiesReminded.put(name, incident.now);
    if (last.isBefore(clock.deadline()) && !incident.now.isBefore(clock.deadline())) {
      incident.log(Kind.DUTY_OVERDUE, "", name, "");
    }
    List<String> to =
        Stream.concat(
                incident.inCommand().map(IncidentView.Said::by).stream(), owner(clock).stream())
            .toList();
    incident.remind(
        IncidentNotice.Kind.DUTY_DUE,
        to,
        name,
        clock.duty().recipient(),
        recounted(clock).deadline());
  }
}
