package dev.tasuki.activities.diagnosis;

import com.google.common.base.Throwables;
import dev.tasuki.activities.diagnosis.metrics.MetricSource;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.diagnosis.metrics.ReadFailures;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.LogExtent;
import dev.tasuki.diagnosis.Reads;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.path.TeamKnowledge;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.time.LoadAwareDeadline;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads what the rules ask for, in rounds of concurrent requests. A read that is denied, fails or
 * is slow is named in the snapshot, and the others go on. Reads that have timed out are tried again
 * when the others are done, as long as there is time.
 */
public final class Gatherer {
  private static final int ROUNDS = 8;

  /** A quarter of what a worker may send to a cluster at once. */
  private static final int AT_ONCE = 8;

  private static final Duration ONE_ROUND = Duration.ofSeconds(8);

  /** Leaves time to judge within one attempt of a read. */
  private static final Duration ALL_ROUNDS = Duration.ofSeconds(14);

  /** The same time that {@code RequestTimes} allows for a list request. */
  private static final Duration RETRY = Duration.ofSeconds(15);

  private final KubernetesClient client;
  private final ApplicationSearch applications;
  private final InstantSource clock;
  private final MetricSource metrics;
  private final AtomicInteger answered = new AtomicInteger();

  /** Creates a gatherer without metric sources. */
  public Gatherer(KubernetesClient client, InstantSource clock) {
    this(client, clock, MetricSources.NONE);
  }

  public Gatherer(KubernetesClient client, InstantSource clock, MetricSource metrics) {
    this(client, new ApplicationSearch(client), clock, metrics);
  }

  /** Creates a gatherer for a cluster whose Argo CD may run in another one. */
  public Gatherer(
      KubernetesClient client,
      ApplicationSearch applications,
      InstantSource clock,
      MetricSource metrics) {
    this.applications = applications;
    this.metrics = metrics;
    this.client = client;
    this.clock = clock;
  }

  /**
   * The snapshot, within the time of one attempt of a read.
   *
   * @throws RuntimeException that of the list of the namespace's pods, if it failed: without them
   *     nothing can be judged
   */
  public Snapshot gather(Diagnose.Input input) {
    return gather(input, Duration.ZERO);
  }

  /** The same for an attempt that has more time than usual. */
  Snapshot gather(Diagnose.Input input, Duration extra) {
    long end = System.nanoTime() + ALL_ROUNDS.plus(extra).toNanos();
    long round = ONE_ROUND.plus(extra.dividedBy(2)).toNanos();
    LongSupplier left = () -> Math.min(round, end - System.nanoTime());
    return lookBack(gather(input, left, left), left.getAsLong());
  }

  /** The same for a user who waits: time-outs are tried again until the deadline, at least once. */
  public Snapshot gather(Diagnose.Input input, LoadAwareDeadline forTimeouts) {
    AtomicInteger retries = new AtomicInteger();
    Snapshot snapshot =
        gather(
            input,
            ONE_ROUND::toNanos,
            () -> retries.getAndIncrement() > 0 && forTimeouts.hasPassed() ? 0 : RETRY.toNanos());
    return lookBack(snapshot, forTimeouts.remaining().toNanos());
  }

  private Snapshot gather(Diagnose.Input input, LongSupplier forRound, LongSupplier forRetry) {
    SnapshotReads reader = new SnapshotReads(client, applications, new Redaction(), metrics, clock);
    Snapshot empty =
        new Snapshot(clock.instant(), input, List.of(), Map.of(), List.of(), List.of());
    Snapshot snapshot = followUp(empty, reader, forRound);
    while (snapshot.unread().stream().anyMatch(one -> one.why() == Unread.Why.SLOW)) {
      long time = forRetry.getAsLong();
      if (time <= 0) {
        break;
      }
      Snapshot open = withoutTimeouts(snapshot);
      List<Read> again = Reads.next(open);
      snapshot = followUp(with(open, again, answers(reader, open, again, time)), reader, forRound);
    }
    return requirePods(snapshot);
  }

  /**
   * Performs the reads that the rules request, in rounds, since each result may lead to further
   * reads.
   */
  private Snapshot followUp(Snapshot begun, SnapshotReads reader, LongSupplier forRound) {
    Snapshot snapshot = begun;
    for (int round = 0; round <= ROUNDS; round++) {
      List<Read> reads = Reads.next(snapshot);
      if (reads.isEmpty()) {
        break;
      }
      long time = round == ROUNDS ? 0 : forRound.getAsLong();
      snapshot = with(snapshot, reads, answers(reader, snapshot, reads, time));
    }
    return snapshot;
  }

  /**
   * A log that cannot be read further back in time keeps its first answer, which says where it was
   * cut.
   */
  private Snapshot lookBack(Snapshot snapshot, long nanos) {
    List<LogExtent> reads = LogExtent.further(snapshot);
    SnapshotReads reader = new SnapshotReads(client, applications, new Redaction(), metrics, clock);
    TeamKnowledge knowledge = new TeamKnowledge(new Cluster(snapshot));
    List<Future<SnapshotReads.Answer>> answers =
        answers(reads, read -> reader.read(read, knowledge), nanos);
    Map<String, List<LogEvent>> logs = new HashMap<>(snapshot.logs());
    for (int i = 0; i < reads.size(); i++) {
      if (answers.get(i).state() == Future.State.SUCCESS) {
        // The kubelet may have rotated the log meanwhile.
        logs.merge(
            reads.get(i).log().key(),
            answers.get(i).resultNow().log().orElseThrow(),
            (first, second) -> beginning(second).isAfter(beginning(first)) ? first : second);
      }
    }
    return new Snapshot(
        snapshot.at(),
        snapshot.asked(),
        snapshot.objects(),
        logs,
        snapshot.answered(),
        snapshot.unread(),
        snapshot.series(),
        snapshot.unchecked());
  }

  private static Instant beginning(List<LogEvent> log) {
    return log.stream().map(LogEvent::since).min(Comparator.naturalOrder()).orElse(Instant.MAX);
  }

  /** How many reads have been answered so far; any thread may ask. */
  public int answered() {
    return answered.get();
  }

  private static Snapshot withoutTimeouts(Snapshot snapshot) {
    return new Snapshot(
        snapshot.at(),
        snapshot.asked(),
        snapshot.objects(),
        snapshot.logs(),
        snapshot.answered(),
        snapshot.unread().stream().filter(one -> one.why() != Unread.Why.SLOW).toList(),
        snapshot.series(),
        snapshot.unchecked());
  }

  private static Snapshot requirePods(Snapshot snapshot) {
    String pods = pods(snapshot).key();
    if (snapshot.unread().contains(new Unread(pods, Unread.Why.SLOW, ""))) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("diagnosis.timed-out", pods));
    }
    return snapshot;
  }

  private static Read pods(Snapshot snapshot) {
    return new Read.All("Pod", snapshot.asked().namespace());
  }

  private List<Future<SnapshotReads.Answer>> answers(
      SnapshotReads reader, Snapshot soFar, List<Read> reads, long nanos) {
    TeamKnowledge knowledge = new TeamKnowledge(new Cluster(soFar));
    return answers(reads, read -> reader.read(read, knowledge), nanos);
  }

  /** On platform threads: virtual ones do not take turns while they load classes or parse. */
  private <R> List<Future<SnapshotReads.Answer>> answers(
      List<R> reads, Function<R, SnapshotReads.Answer> reader, long nanos) {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(
            AT_ONCE, Thread.ofPlatform().daemon().name("diagnosis").factory())) {
      return threads.invokeAll(
          reads.stream()
              .<Callable<SnapshotReads.Answer>>map(read -> () -> inTurn(() -> reader.apply(read)))
              .toList(),
          nanos,
          TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("cluster.stopping"), e);
    }
  }

  /**
   * Many alerts at once fill the worker's connections. Each try waits for one, until the round
   * ends.
   */
  private SnapshotReads.Answer inTurn(Supplier<SnapshotReads.Answer> read) {
    while (true) {
      try {
        SnapshotReads.Answer answer = read.get();
        answered.incrementAndGet();
        return answer;
      } catch (RuntimeException e) {
        boolean busy =
            Stream.of(e, e.getCause())
                .anyMatch(cause ->
                    cause instanceof RunbookException refused
                        && refused.error() == RunbookError.TARGET_THROTTLED);
        if (!busy || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }

  private Snapshot with(
      Snapshot earlier, List<Read> reads, List<Future<SnapshotReads.Answer>> answers) {
    List<ApiObject> objects = new ArrayList<>(earlier.objects());
    Map<String, List<LogEvent>> logs = new HashMap<>(earlier.logs());
    List<String> whole = new ArrayList<>(earlier.answered());
    List<Unread> unread = new ArrayList<>(earlier.unread());
    List<Series> series = new ArrayList<>(earlier.series());
    List<Unread> unchecked = new ArrayList<>(earlier.unchecked());
    for (int i = 0; i < reads.size(); i++) {
      Read read = reads.get(i);
      Future<SnapshotReads.Answer> future = answers.get(i);
      if (future.state() != Future.State.SUCCESS) {
        if (read.equals(pods(earlier)) && !ReadFailures.timedOut(future)) {
          Throwables.throwIfUnchecked(future.exceptionNow());
        }
        Unread failure = ReadFailures.unread(read.key(), future);
        (canDoWithout(read, failure) ? unchecked : unread).add(failure);
        continue;
      }
      SnapshotReads.Answer answer = future.resultNow();
      objects.addAll(answer.objects());
      series.addAll(answer.metrics().series());
      unchecked.addAll(answer.metrics().unchecked());
      answer.log().ifPresent(lines -> logs.put(read.key(), lines));
      if (answer.whole()) {
        whole.add(read.key());
      } else {
        unread.add(new Unread(read.key(), Unread.Why.TOO_MANY, ""));
      }
    }
    // A pod without a workload, and a node of two namespaces, are read twice.
    MetricSource.Found measured = new MetricSource.Found(series, unchecked);
    return new Snapshot(
        clock.instant(),
        earlier.asked(),
        objects,
        logs,
        whole,
        unread,
        measured.series(),
        measured.unchecked());
  }

  /** Not every cluster has metrics, and few roles allow every kind of custom resource. */
  private static boolean canDoWithout(Read read, Unread failure) {
    boolean custom = read instanceof Read.Custom || read instanceof Read.CustomKinds;
    return read instanceof Read.Metrics || (custom && failure.why() == Unread.Why.DENIED);
  }
}
