package dev.tasuki.diagnosis.rule.traffic;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.log.LogTemplate;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Ready workload logs so many failures that its work suffers, whatever their wording. */
record ManyFailures(WorkloadLogs logs) {
  static final int FLOOD = 1_000;
  private static final int NEW_ERRORS = 100;
  private static final int WAITS = 10;
  private static final Duration LONG = Duration.ofMinutes(10);

  /** A program may say only once what has broken, so long before the failures begin. */
  private static final Duration HERALD = Duration.ofMinutes(1);

  private static final Pattern FAILURE =
      Pattern.compile(
          "(?i)(?<!\\b(?:0|no) )\\b(?:failed|failure|cannot|could not|unable to|refused|rejected|unreachable|unavailable|timeout)\\b(?!\"?[=:] ?[0-9])");

  static Optional<LoggedHarm> check(WorkloadLogs logs) {
    return new ManyFailures(logs).find();
  }

  /**
   * One or two requests of the workload that was asked about have failed for want of a pool's
   * connection.
   */
  static Optional<LoggedHarm> isolated(WorkloadLogs logs) {
    List<LogEvent> failed =
        logs.events(LogEvent.Role.SUMMARY).filter(one -> WorkloadLogs.status(one) >= 500).toList();
    if (!logs.situation().asksAbout(logs.workload())
        || WorkloadLogs.count(failed) >= ErrorLine.TELLING) {
      return Optional.empty();
    }
    ManyFailures rule = new ManyFailures(logs);
    Optional<ErrorLine> error =
        rule.errors()
            .filter(one -> isOfAPool(one) && logs.isRecentAndUnfixed(one.event()))
            .filter(one -> failed.stream().anyMatch(request -> cameTogether(request, one)))
            .findFirst();
    if (error.isEmpty()) {
      return Optional.empty();
    }
    LogEvent.Answers last = failed.getLast().answers().orElseThrow();
    Text few =
        Text.of(
            "diagnosis.isolated",
            WorkloadLogs.count(failed),
            last.route(),
            last.status(),
            WorkloadLogs.until(failed));
    Suspect suspect = rule.ofPool().reason(LoggedHarm.ISOLATED).because(rule.quoted(error.get()));
    return Optional.of(new LoggedHarm(Text.EMPTY, suspect.because(few)));
  }

  private static boolean cameTogether(LogEvent request, ErrorLine error) {
    return Duration.between(request.at(), error.at()).abs().toSeconds() < 1;
  }

  private Optional<LoggedHarm> find() {
    List<ErrorLine> all = errors().toList();
    boolean silent = logs.hasFallenSilent();
    List<ErrorLine> open =
        all.stream()
            .filter(one -> logs.goesOn(one.event()) || logs.isUnresolved(one.event()))
            .filter(one -> !isNoise(one, silent))
            .toList();
    if (!areTooMany(open, silent)) {
      return Optional.empty();
    }
    List<LogEvent> events = open.stream().map(ErrorLine::event).toList();
    ErrorLine most =
        open.stream().max(Comparator.comparingLong(one -> one.event().count())).orElseThrow();
    ErrorLine first = first(all, open, most);
    Suspect suspect = suspect(first, most).at(first.pod().name(), first.container());
    if (!LogTemplate.of(first.text()).equals(LogTemplate.of(most.text()))) {
      Text said = Phrases.quoted(first.text());
      Text began = Text.of("diagnosis.first-error", Phrases.moment(first.since()), said);
      suspect.because(Phrases.sentences(began, ownTimes(first)));
    }
    suspect
        .because(quoted(most))
        .because(first.known().map(KnownError::meaning).orElse(Text.EMPTY))
        .because(logs.describeChangeBefore(first.since()))
        .because(logs.silence());
    return Optional.of(
        new LoggedHarm(
            Text.of(
                "diagnosis.harm-logged",
                logs.workload(),
                ErrorLine.count(open),
                WorkloadLogs.since(events),
                WorkloadLogs.until(events)),
            suspect));
  }

  /**
   * Its errors, and other lines that speak of a failure, without those that are known to be
   * everyday.
   */
  private Stream<ErrorLine> errors() {
    ErrorTable table = logs.situation().table(logs.workload());
    Stream<ErrorLine> errors =
        logs.logged(LogEvent.Role.SUMMARY)
            .filter(one -> one.event().answers().isEmpty())
            .flatMap(one -> ErrorLine.of(one.pod(), one.container(), one.event(), table).stream());
    Stream<ErrorLine> others =
        logs.logged(LogEvent.Role.REMARK)
            .filter(one -> one.event().level() != LogLevel.INFO)
            .filter(one -> FAILURE.matcher(one.event().text()).find())
            .map(one ->
                new ErrorLine(
                    one.pod(),
                    one.container().name(),
                    one.event(),
                    ErrorKind.OTHER,
                    table.find(one.event().whole())));
    return Stream.concat(errors, others)
        .filter(one -> one.known().filter(KnownError::isEveryday).isEmpty());
  }

  /** Whether it has accompanied work that succeeds from the start, or for a long time. */
  private boolean isNoise(ErrorLine error, boolean silent) {
    Situation situation = logs.situation();
    if (situation.traffic().onset().filter(error.since().plus(HERALD)::isBefore).isPresent()) {
      return !isOfAPool(error);
    }
    boolean isOld = error.since().plus(LONG).isBefore(error.at());
    if (!situation.mayDoHarm(logs.workload())) {
      boolean hasFailedRequests =
          logs.events(LogEvent.Role.SUMMARY)
              .anyMatch(one -> WorkloadLogs.status(one) >= 500 && one.count() >= WAITS);
      return !isNew(error) && (isOld || !silent || !hasFailedRequests);
    }
    return isOld
        && !isNew(error)
        && WorkloadLogs.count(logs.ordinary().filter(one -> !one.equals(error.event())).toList())
            >= error.event().count();
  }

  /** An error that rose when the work itself began is not new. */
  private boolean isNew(ErrorLine error) {
    List<LogEvent> work =
        (logs.successes().findAny().isPresent() ? logs.successes() : logs.ordinary())
            .filter(one -> one.count() >= WAITS && !one.equals(error.event()))
            .toList();
    return error.event().surged()
        && (work.isEmpty() || WorkloadLogs.since(work).plusSeconds(10).isBefore(error.since()));
  }

  private boolean areTooMany(List<ErrorLine> open, boolean silent) {
    if (ErrorLine.count(open) >= FLOOD) {
      return true;
    }
    if (!silent && !logs.situation().mayDoHarm(logs.workload())) {
      return false;
    }
    List<ErrorLine> fresh =
        open.stream()
            .filter(one ->
                isOfAPool(one)
                    || (one.event().level() != LogLevel.WARNING && (silent || isNew(one))))
            .toList();
    List<ErrorLine> waits =
        fresh.stream().filter(one -> isOfAPool(one) || one.kind() == ErrorKind.TIMEOUT).toList();
    return ErrorLine.count(fresh) >= NEW_ERRORS || ErrorLine.count(waits) >= WAITS;
  }

  /** The error with which the failures began. Later ones usually follow from it. */
  private ErrorLine first(List<ErrorLine> all, List<ErrorLine> open, ErrorLine most) {
    Instant onset =
        open.stream()
            .filter(one -> one.event().count() >= ErrorLine.TELLING && (isNew(one) || !isNew(most)))
            .map(ErrorLine::since)
            .min(Comparator.naturalOrder())
            .orElse(most.since());
    return all.stream()
        .filter(one ->
            !one.since().isBefore(onset)
                || (one.event().count() < WAITS && one.since().plus(HERALD).isAfter(onset)))
        .min(Comparator.comparing(ErrorLine::since))
        .orElse(most);
  }

  private Suspect suspect(ErrorLine first, ErrorLine most) {
    if (isOfAPool(first) || isOfAPool(most)) {
      return ofPool();
    }
    Workload workload = logs.workload();
    Suspect suspect =
        first.kind() == ErrorKind.TIMEOUT && most.kind() == ErrorKind.TIMEOUT
            ? logs.suspect(
                CauseKind.DEPENDENCY, "timeout", Text.of("diagnosis.calls-time-out", workload))
            : logs.suspect(CauseKind.ERRORS, "", Text.of("diagnosis.many-failures", workload));
    return suspect.vague().advise(Phrases.readLog(first));
  }

  private Suspect ofPool() {
    return logs.suspect(
            CauseKind.CONNECTION_LIMIT,
            "pool",
            Text.of("diagnosis.pool-exhausted", logs.workload()))
        .advise(Text.of("diagnosis.pool-exhausted-advice"));
  }

  private Text quoted(ErrorLine error) {
    return Phrases.sentences(Phrases.logs(logs.workload(), error), ownTimes(error));
  }

  private static Text ownTimes(ErrorLine error) {
    return error
        .event()
        .ownTimes()
        .map(times -> Text.of("diagnosis.own-times", times))
        .orElse(Text.EMPTY);
  }

  private static boolean isOfAPool(ErrorLine error) {
    return ErrorKind.isOfAnExhaustedPool(error.text());
  }
}
