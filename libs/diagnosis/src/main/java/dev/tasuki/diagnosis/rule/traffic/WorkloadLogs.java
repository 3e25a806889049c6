package dev.tasuki.diagnosis.rule.traffic;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The present logs of a workload's Ready pods. */
record WorkloadLogs(Situation situation, Workload workload) {
  private static final Duration STARTING = Duration.ofSeconds(30);
  private static final Duration LATELY = Duration.ofMinutes(15);
  private static final Duration TAKES_EFFECT = Duration.ofMinutes(3);

  /** A log is silent if so many lines are missing at its usual rate. */
  private static final int MISSED = 500;

  /** An event, and who has logged it. */
  record Logged(Pod pod, Container container, LogEvent event) {}

  Stream<Logged> logged(LogEvent.Role role) {
    return workload.ready().stream().flatMap(pod -> logged(pod, role));
  }

  private Stream<Logged> logged(Pod pod, LogEvent.Role role) {
    return pod.containers().stream()
        .filter(Container::running)
        .flatMap(container ->
            situation.cluster().log(pod, container, false, role).stream()
                .map(event -> new Logged(pod, container, event)));
  }

  Stream<LogEvent> events(LogEvent.Role role) {
    return logged(role).map(Logged::event);
  }

  Stream<LogEvent> successes() {
    return events(LogEvent.Role.SUMMARY).filter(event -> status(event) == 200);
  }

  /** Requests that succeeded, and lines that are no errors. */
  Stream<LogEvent> ordinary() {
    return Stream.concat(successes(), events(LogEvent.Role.REMARK));
  }

  /** The log has not gone on without it, and no fix may have ended it. */
  boolean goesOn(LogEvent event) {
    Instant next = event.at().plus(event.pause().multipliedBy(3)).plusSeconds(10);
    return event.goesOn(situation.now())
        && next.isAfter(lastLine())
        && (next.isAfter(situation.now()) || !mayBeFixed(event));
  }

  /**
   * It has stopped, but all other work stopped soon afterwards, so that nothing shows a recovery.
   */
  boolean isUnresolved(LogEvent event) {
    Instant last = lastWork();
    return !situation.within(Duration.between(event.at(), last), last)
        && hasFallenSilent()
        && isRecentAndUnfixed(event);
  }

  private Instant lastLine() {
    return ApiFields.latest(events(LogEvent.Role.SUMMARY).map(LogEvent::at));
  }

  /**
   * What makes the log busy: its frequent ordinary lines, and a flood of errors with which it ends.
   */
  private List<LogEvent> work() {
    long fewest = Math.max(ErrorLine.TELLING, count(ordinary().toList()) / 100);
    Instant end = lastLine().minusSeconds(1);
    Stream<LogEvent> floods =
        events(LogEvent.Role.SUMMARY)
            .filter(one ->
                status(one) == 0 && one.count() >= ManyFailures.FLOOD && one.at().isAfter(end));
    return Stream.concat(ordinary().filter(one -> one.count() >= fewest), floods).toList();
  }

  /** A rare line, such as a heartbeat, does not show that the work goes on. A request does. */
  private Instant lastWork() {
    return ApiFields.latest(Stream.concat(work().stream(), successes()).map(LogEvent::at));
  }

  boolean isRecentAndUnfixed(LogEvent event) {
    return situation.within(LATELY, event.at()) && !mayBeFixed(event);
  }

  boolean hasFallenSilent() {
    Instant last = lastWork();
    List<LogEvent> work = work();
    if (count(work) < MISSED) {
      return false;
    }
    Duration usual =
        Duration.between(since(work), last).multipliedBy(MISSED).dividedBy(count(work));
    return !situation.within(usual.plusSeconds(20), last);
  }

  /** Whether a pod became Ready, or settings were edited, around its end or later. */
  private boolean mayBeFixed(LogEvent event) {
    Instant from = ApiFields.latest(Stream.of(event.since(), event.at().minus(TAKES_EFFECT)));
    Stream<Instant> starts =
        situation.path().stream()
            .filter(one -> !one.isJob())
            .flatMap(one -> one.ready().stream())
            .filter(pod ->
                !workload.pods().contains(pod)
                    || pod.containers().stream().anyMatch(one -> one.spec().has("readinessProbe"))
                    || pod.readySince().isAfter(event.since().plus(STARTING)))
            .map(Pod::readySince);
    Stream<Instant> edits =
        situation.path().stream().flatMap(one -> ConfigEdit.of(situation, one)).map(ConfigEdit::at);
    Stream<Instant> services =
        situation.cluster().all("Service", workload.namespace()).map(ApiObject::written);
    return Stream.of(starts, edits, services).flatMap(some -> some).anyMatch(from::isBefore);
  }

  List<WorkloadLogs> callees() {
    return situation.callees(workload).stream()
        .map(one -> new WorkloadLogs(situation, one))
        .toList();
  }

  /** How many workloads its requests may pass through, with itself. */
  int reach() {
    Set<WorkloadLogs> seen = new HashSet<>(Set.of(this));
    Deque<WorkloadLogs> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      open.remove().callees().stream().filter(seen::add).forEach(open::add);
    }
    return seen.size();
  }

  Optional<RecentChange> changeBefore(Instant onset) {
    return RecentChange.before(situation, workload, onset, TAKES_EFFECT).findFirst();
  }

  /** Empty if there was none. */
  Text describeChangeBefore(Instant onset) {
    return changeBefore(onset).map(RecentChange::text).orElse(Text.EMPTY);
  }

  /** Says why failures that have stopped still count; empty if the log goes on. */
  Text silence() {
    return hasFallenSilent()
        ? Text.of("diagnosis.log-silent", workload, situation.age(lastWork()))
        : Text.EMPTY;
  }

  Suspect suspect(CauseKind kind, String reason, Text summary) {
    return new Suspect(kind, workload.resource(), summary).reason(reason).in(workload);
  }

  /** Returns 0 for lines that are no requests. */
  static int status(LogEvent event) {
    return event.answers().map(LogEvent.Answers::status).orElse(0);
  }

  static long count(List<LogEvent> events) {
    return events.stream().mapToLong(LogEvent::count).sum();
  }

  static Instant since(List<LogEvent> events) {
    return Phrases.moment(
        events.stream().map(LogEvent::since).min(Comparator.naturalOrder()).orElseThrow());
  }

  static Instant until(List<LogEvent> events) {
    return Phrases.moment(ApiFields.latest(events.stream().map(LogEvent::at)));
  }

  /** With two significant digits. */
  static String rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }
}
