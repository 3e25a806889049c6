package dev.tasuki.diagnosis.rule.traffic;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.log.RequestLoad;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Many requests meet a rate limit or a time limit. A limit that has always held back a minority
 * does its job.
 */
record LimitsMet(WorkloadLogs logs, List<LogEvent> limited) {
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int FEWEST = 20;

  /** One in so many requests may meet a limit in a healthy system. */
  private static final int TOLERATED = 5;

  static Optional<LoggedHarm> rateLimit(WorkloadLogs logs) {
    return harmful(logs, TOO_MANY_REQUESTS).map(LimitsMet::ofRate);
  }

  static Optional<LoggedHarm> timeLimit(WorkloadLogs logs) {
    return Stream.of(499, 408)
        .flatMap(status -> harmful(logs, status).stream())
        .filter(LimitsMet::isNew)
        .findFirst()
        .map(LimitsMet::ofTime);
  }

  private static Optional<LimitsMet> harmful(WorkloadLogs logs, int status) {
    List<LogEvent> limited =
        logs.events(LogEvent.Role.LIMITED)
            .filter(one -> WorkloadLogs.status(one) == status)
            .filter(one -> logs.goesOn(one) || logs.isUnresolved(one))
            .toList();
    return Optional.of(new LimitsMet(logs, limited)).filter(LimitsMet::areTooMany);
  }

  private boolean areTooMany() {
    long count = WorkloadLogs.count(limited);
    long after = limited.stream().mapToLong(one -> one.answers().orElseThrow().servedAfter()).sum();
    return (isNew() && count >= ManyFailures.FLOOD)
        || (count >= FEWEST && count * (isNew() ? TOLERATED : 2) >= outOf() + after);
  }

  private boolean isNew() {
    return limited.stream().anyMatch(LogEvent::surged);
  }

  private LoggedHarm ofRate() {
    Text summary = Text.of("diagnosis.rate-limited", logs.workload());
    return harm(
        logs.suspect(CauseKind.TRAFFIC, "rate-limit", summary)
            .because(rise())
            .because(client())
            .because(logs.describeChangeBefore(WorkloadLogs.since(limited)))
            .because(quoted(limited.getFirst()))
            .because(logs.silence())
            .advise(Text.of("diagnosis.rate-limited-advice")));
  }

  private LoggedHarm ofTime() {
    Text summary = Text.of("diagnosis.requests-time-out", logs.workload());
    return harm(
        logs.suspect(CauseKind.SLOW, "timeout", summary)
            .vague()
            .because(rise())
            .because(SlowRequests.callees(logs))
            .advise(Text.of("diagnosis.slow-log-advice")));
  }

  private long outOf() {
    return limited.stream()
        .mapToLong(one -> one.count() + one.answers().orElseThrow().servedMeanwhile())
        .sum();
  }

  private LoggedHarm harm(Suspect suspect) {
    return new LoggedHarm(
        Text.of(
            "diagnosis.harm-limited",
            logs.workload(),
            WorkloadLogs.count(limited),
            outOf(),
            WorkloadLogs.status(limited.getFirst()),
            WorkloadLogs.since(limited),
            WorkloadLogs.until(limited)),
        suspect);
  }

  private Stream<RequestLoad> loads() {
    return limited.stream().flatMap(one -> one.load().stream());
  }

  private Text quoted(LogEvent line) {
    return Text.of("diagnosis.logs", logs.workload(), Phrases.quoted(line.text()));
  }

  private Text rise() {
    double rate = loads().mapToDouble(RequestLoad::rate).sum();
    double usual = loads().mapToDouble(one -> one.usualRate().orElse(one.rate())).sum();
    return rate < 2 * usual
        ? Text.EMPTY
        : Text.of("diagnosis.rate-rose", WorkloadLogs.rounded(usual), WorkloadLogs.rounded(rate));
  }

  /** Names the client that dominates, and quotes a warning about it. */
  private Text client() {
    String client =
        loads().max(Comparator.comparingLong(RequestLoad::ofClient)).orElseThrow().client();
    if (client.isEmpty()) {
      return Text.EMPTY;
    }
    long count =
        loads().filter(one -> one.client().equals(client)).mapToLong(RequestLoad::ofClient).sum();
    String name =
        logs.situation().workloads().stream()
            .filter(one ->
                one.live().stream()
                    .anyMatch(pod -> pod.resource().text("/status/podIP").equals(client)))
            .findFirst()
            .map(one -> client + " (" + one + ")")
            .orElse(client);
    Pattern named = Pattern.compile("\\b" + Pattern.quote(client) + "\\b");
    Text warning =
        logs.events(LogEvent.Role.REMARK)
            .filter(one -> one.level() == LogLevel.WARNING && named.matcher(one.text()).find())
            .findFirst()
            .map(this::quoted)
            .orElse(Text.EMPTY);
    return Phrases.sentences(Text.of("diagnosis.one-client", name, count), warning);
  }
}
