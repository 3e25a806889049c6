package dev.tasuki.diagnosis.log;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts the requests that met a rate limit or a time limit, and who sent them. */
final class LimitedRequests {
  private static final Set<Integer> STATUSES = Set.of(408, 429, 499);
  private static final int CLIENTS = 300;
  private static final Duration BASELINE = Duration.ofSeconds(30);

  private static final class Limited {
    final Occurrences times = new Occurrences();
    final RecentlyUsed<String, Occurrences> clients = new RecentlyUsed<>(CLIENTS);
    String line = "";
    long othersAtTheLast;
  }

  private final Map<Integer, Limited> limited = new TreeMap<>();
  private final Occurrences all = new Occurrences();
  private long others;
  private long changesOfClient;
  private String lastClient = "";

  void add(Instant at, AccessLine request, String line) {
    all.add(at);
    if (!request.client().equals(lastClient)) {
      changesOfClient++;
      lastClient = request.client();
    }
    if (!STATUSES.contains(request.status())) {
      others++;
      return;
    }
    Limited same = limited.computeIfAbsent(request.status(), _ -> new Limited());
    same.times.add(at);
    same.clients.get(request.client(), Occurrences::new).add(at);
    same.line = line;
    same.othersAtTheLast = others;
  }

  Stream<LogEvent> events() {
    return limited.entrySet().stream().map(one -> event(one.getKey(), one.getValue()));
  }

  private LogEvent event(int status, Limited same) {
    Optional<Instant> surge = same.times.surge(all.first());
    Instant since = surge.orElse(same.times.first());
    long count = same.times.since(since);
    long after = others - same.othersAtTheLast;
    long during = Math.max(count, all.since(since) - after);
    long before = all.total() - during - after;
    // Behind a proxy, all requests seem to have one client.
    Optional<Map.Entry<String, Occurrences>> top =
        same.clients.all().entrySet().stream()
            .filter(one -> changesOfClient > 1 && 4 * one.getValue().since(since) > 3 * count)
            .findFirst();
    RequestLoad load =
        new RequestLoad(
            during / Occurrences.seconds(since, same.times.last()),
            all.first().plus(BASELINE).isAfter(since)
                ? Optional.empty()
                : Optional.of(before / Occurrences.seconds(all.first(), since)),
            top.map(one -> LogDigest.shown(one.getKey())).orElse(""),
            top.map(one -> one.getValue().since(since)).orElse(0L));
    LogEvent.Answers answers = new LogEvent.Answers("", status, before, during - count, after);
    return LogEvent.ofRequests(same.line, same.times, since, surge.isPresent(), answers).with(load);
  }
}
