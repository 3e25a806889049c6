package dev.tasuki.diagnosis.rule.traffic;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.log.RequestLoad;
import dev.tasuki.diagnosis.rule.Phrases;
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
final class LimitsMet {
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int FEWEST = 20;

  /** One in so many requests may meet a limit in a healthy system. */
  private static final int TOLERATED = 5;

  private LimitsMet() {}

  static Optional<LoggedHarm> rateLimit(WorkloadLogs logs) {
    List<LogEvent> limited = harmful(logs, TOO_MANY_REQUESTS);
    if (limited.isEmpty()) {
      return Optional.empty();
    }
    List<RequestLoad> loads = limited.stream().flatMap(one -> one.load().stream()).toList();
    Text harm = harm(logs, limited);
    return Optional.of(
        new LoggedHarm(
            harm,
            logs.suspect(
                    CauseKind.TRAFFIC,
                    "rate-limit",
                    Text.of("diagnosis.rate-limited", logs.workload()))
                .because(rise(loads))
                .because(client(logs, loads))
                .because(logs.changeJustBefore(WorkloadLogs.since(limited)))
                .because(
                    Text.of(
                        "diagnosis.logs",
                        logs.workload(),
                        Phrases.quoted(limited.getFirst().text())))
                .because(logs.silence())
                .advise(Text.of("diagnosis.rate-limited-advice"))));
  }

  static Optional<LoggedHarm> timeLimit(WorkloadLogs logs) {
    return Stream.of(499, 408)
        .map(status -> harmful(logs, status))
        .filter(limited -> limited.stream().anyMatch(LogEvent::surged))
        .findFirst()
        .map(
            limited ->
                new LoggedHarm(
                    harm(logs, limited),
                    logs.suspect(
                            CauseKind.SLOW,
                            "timeout",
                            Text.of("diagnosis.requests-time-out", logs.workload()))
                        .vague()
                        .because(
                            rise(limited.stream().flatMap(one -> one.load().stream()).toList()))
                        .because(SlowRequests.callees(logs))
                        .advise(Text.of("diagnosis.slow-log-advice"))));
  }

  private static List<LogEvent> harmful(WorkloadLogs logs, int status) {
    List<LogEvent> limited =
        logs.events(LogEvent.Role.LIMITED)
            .filter(one -> WorkloadLogs.status(one) == status)
            .filter(one -> logs.goesOn(one) || logs.isUnresolved(one))
            .toList();
    long count = WorkloadLogs.count(limited);
    boolean isNew = limited.stream().anyMatch(LogEvent::surged);
    long all =
        outOf(limited)
            + limited.stream()
                .flatMap(one -> one.answers().stream())
                .mapToLong(LogEvent.Answers::servedAfter)
                .sum();
    boolean harmful =
        (isNew && count >= ManyFailures.FLOOD)
            || (count >= FEWEST && count * (isNew ? TOLERATED : 2) >= all);
    return harmful ? limited : List.of();
  }

  private static long outOf(List<LogEvent> limited) {
    return limited.stream()
        .mapToLong(one -> one.count() + one.answers().orElseThrow().servedMeanwhile())
        .sum();
  }

  private static Text harm(WorkloadLogs logs, List<LogEvent> limited) {
    return Text.of(
        "diagnosis.harm-limited",
        logs.workload(),
        WorkloadLogs.count(limited),
        outOf(limited),
        WorkloadLogs.status(limited.getFirst()),
        WorkloadLogs.since(limited),
        WorkloadLogs.until(limited));
  }

  private static Text rise(List<RequestLoad> loads) {
    double rate = loads.stream().mapToDouble(RequestLoad::rate).sum();
    double usual = loads.stream().mapToDouble(one -> one.usualRate().orElse(one.rate())).sum();
    return rate < 2 * usual
        ? Text.EMPTY
        : Text.of("diagnosis.rate-rose", WorkloadLogs.rounded(usual), WorkloadLogs.rounded(rate));
  }

  /** Names the client that dominates, and quotes a warning about it. */
  private static Text client(WorkloadLogs logs, List<RequestLoad> loads) {
    String client =
        loads.stream().max(Comparator.comparingLong(RequestLoad::ofClient)).orElseThrow().client();
    if (client.isEmpty()) {
      return Text.EMPTY;
    }
    long count =
        loads.stream()
            .filter(one -> one.client().equals(client))
            .mapToLong(RequestLoad::ofClient)
            .sum();
    String name =
        logs.situation().workloads().stream()
            .filter(
                one ->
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
            .map(one -> Text.of("diagnosis.logs", logs.workload(), Phrases.quoted(one.text())))
            .orElse(Text.EMPTY);
    return Phrases.sentences(Text.of("diagnosis.one-client", name, count), warning);
  }
}
