package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The series of a snapshot by workload and node, with their rises. */
public final class SnapshotMetrics {
  /** For so long after its start a program may be slow and busy. */
  static final Duration WARM_UP = Duration.ofMinutes(2);

  static final int FEWEST_REQUESTS = 20;

  private final Situation situation;
  private final Map<String, List<Series>> byObject;
  private final Map<String, Optional<Rise>> rises = new HashMap<>();
  private final Map<Workload, List<Series>> byWorkload = new HashMap<>();
  private final List<Workload> workloads;
  private final CallGraph graph;
  private final Map<Workload, Optional<SlowRoute>> slowRoutes = new HashMap<>();

  public SnapshotMetrics(Situation situation) {
    this.situation = situation;
    byObject =
        situation.cluster().snapshot().series().stream()
            .collect(Collectors.groupingBy(one -> one.namespace() + "/" + one.object()));
    Stream<Workload> all =
        byObject.isEmpty()
            ? Stream.empty()
            : Stream.concat(situation.path().stream(), situation.workloads().stream());
    workloads =
        all.distinct()
            .filter(one -> !one.isJob() && !one.live().isEmpty() && !all(one).isEmpty())
            .toList();
    graph = new CallGraph(situation, workloads, one -> all(one, Signal.CALLS));
  }

  public Situation situation() {
    return situation;
  }

  CallGraph graph() {
    return graph;
  }

  /** Those that have pods and series, the path first. */
  public List<Workload> workloads() {
    return workloads;
  }

  /** As {@link Situation#depth}, and by the calls that only the metrics show. */
  public int depth(Workload workload) {
    int depth = situation.depth(workload);
    return depth < 0
            && graph.allCallers(workload).stream().anyMatch(one -> situation.depth(one) >= 0)
        ? 1
        : depth;
  }

  /** Its own series, and then those of the Services that send only to it. */
  private List<Series> all(Workload workload) {
    return byWorkload.computeIfAbsent(workload, this::collect);
  }

  private List<Series> collect(Workload workload) {
    Stream<ApiObject> services =
        situation.services().of(workload).stream()
            .filter(service -> situation.services().backends(service).size() == 1);
    return Stream.concat(Stream.of(workload.resource()), services)
        .flatMap(one -> byObject.getOrDefault(one.key(), List.of()).stream())
        .toList();
  }

  List<Series> all(Workload workload, Signal signal) {
    return all(workload).stream().filter(one -> one.signal() == signal).toList();
  }

  public Optional<Series> of(Workload workload, Signal signal) {
    return all(workload, signal).stream().findFirst();
  }

  Optional<Series> of(Workload workload, Signal signal, String container) {
    return all(workload, signal).stream().filter(one -> one.part().equals(container)).findFirst();
  }

  /** Of a pod or a claim. */
  Optional<Series> of(ApiObject object, Signal signal) {
    return find(object.key(), signal);
  }

  Optional<Series> ofNode(String node, Signal signal) {
    return find("/Node/" + node, signal);
  }

  Optional<Rise> riseOfNode(String node, Signal signal) {
    return ofNode(node, signal).flatMap(this::rise);
  }

  private Optional<Series> find(String key, Signal signal) {
    return byObject.getOrDefault(key, List.of()).stream()
        .filter(one -> one.signal() == signal)
        .findFirst();
  }

  Optional<Rise> rise(Series series) {
    return rises.computeIfAbsent(series.key(), _ -> Rise.in(series, situation.now()));
  }

  /** Unless a start of pods explains it, or it has ended and pods were replaced. */
  Optional<Rise> rise(Workload workload, Series series) {
    return unlessOfAStart(workload, rise(series));
  }

  Optional<Rise> unlessOfAStart(Workload workload, Optional<Rise> found) {
    return found.filter(
        rise -> graph.withAllCallees(workload).stream().noneMatch(one -> isOfAStart(one, rise)));
  }

  public Optional<Rise> rise(Workload workload, Signal signal) {
    Optional<Rise> rise = of(workload, signal).flatMap(series -> rise(workload, series));
    return signal == Signal.LATENCY || signal == Signal.ERRORS
        ? rise.filter(one -> hasEnoughRequests(workload, one))
        : rise;
  }

  private static boolean isOfAStart(Workload workload, Rise rise) {
    if (rise.over()
        && workload.live().stream()
            .anyMatch(pod -> pod.resource().created().isAfter(rise.since()))) {
      return true;
    }
    boolean beganAtOne =
        workload
            .liveContainers()
            .map(Container::started)
            .filter(start -> !start.isAfter(rise.since()))
            .anyMatch(start -> start.plus(WARM_UP).minusSeconds(30).isAfter(rise.since()));
    return beganAtOne && workload.lastStart().plus(WARM_UP).isAfter(rise.until());
  }

  /** A share or a percentile of a handful of requests is chance. */
  private boolean hasEnoughRequests(Workload workload, Rise rise) {
    Optional<Series> requests = of(workload, Signal.REQUESTS);
    if (requests.isEmpty()) {
      return true;
    }
    double rate =
        Math.max(
            requestsBefore(workload, rise).orElse(0), requests.get().medianDuring(rise).orElse(0));
    return rate * rise.duration().toSeconds() >= FEWEST_REQUESTS;
  }

  OptionalDouble requestsBefore(Workload workload, Rise rise) {
    return of(workload, Signal.REQUESTS)
        .map(series -> series.median(Instant.EPOCH, rise.since()))
        .orElse(OptionalDouble.empty());
  }

  /** Its latency has a value for the time of the rise, and has not risen. */
  boolean isFast(Workload workload, Rise meanwhile) {
    Optional<Series> latency = of(workload, Signal.LATENCY);
    if (latency.isEmpty() || rise(latency.get()).isPresent()) {
      return false;
    }
    OptionalDouble before = latency.get().median(Instant.EPOCH, meanwhile.since());
    OptionalDouble during =
        latency
            .get()
            .median(meanwhile.since().plus(meanwhile.duration().dividedBy(2)), meanwhile.until());
    return before.isPresent()
        && during.isPresent()
        && !isSlow(before.getAsDouble(), during.getAsDouble());
  }

  /** Users notice this much. A smaller rise counts only beside a cause that explains it. */
  public static boolean isSlow(double usual, double latency) {
    return latency >= 3 * usual && latency - usual >= 0.1;
  }

  public Optional<Rise> slow(Workload workload) {
    return rise(workload, Signal.LATENCY).filter(rise -> isSlow(rise.usual(), rise.level()));
  }

  /** A rise of latency or errors, of itself or else of whoever calls it, or may. */
  Optional<Rise> harm(Workload workload) {
    List<Workload> affected = graph.withAllCallers(workload);
    for (Workload one : affected) {
      Optional<Rise> rise = rise(one, Signal.LATENCY).or(() -> rise(one, Signal.ERRORS));
      if (rise.isPresent()) {
        return rise;
      }
    }
    return affected.stream()
        .flatMap(one -> slowRoute(one).stream())
        .filter(SlowRoute::hasChanged)
        .map(SlowRoute::rise)
        .findFirst()
        .or(() -> harmOfUnknownCallers(workload));
  }

  /**
   * Applies if the workload has a Service but no known caller, and one of its series rose just when
   * another workload with unknown callees slowed down.
   */
  private Optional<Rise> harmOfUnknownCallers(Workload workload) {
    if (!graph.callers(workload).isEmpty() || situation.services().of(workload).isEmpty()) {
      return Optional.empty();
    }
    List<Rise> own =
        all(workload).stream().flatMap(series -> rise(workload, series).stream()).toList();
    return workloads.stream()
        .filter(one -> one.namespace().equals(workload.namespace()) && graph.callees(one).isEmpty())
        .flatMap(one -> rise(one, Signal.LATENCY).stream())
        .filter(rise -> own.stream().anyMatch(rise::beganWith) && !isUnchanged(workload, rise))
        .findFirst();
  }

  /** Its own latency shows that nobody has waited longer for it. */
  private boolean isUnchanged(Workload workload, Rise meanwhile) {
    return of(workload, Signal.LATENCY)
        .filter(series ->
            series.medianDuring(meanwhile).orElse(Double.NaN)
                < 2 * series.median(Instant.EPOCH, meanwhile.since()).orElse(Double.NaN))
        .isPresent();
  }

  /** Errors or slowness that go on, of the workload on the path that has the fewest callers. */
  public Optional<MeasuredHarm> harmOfUsers() {
    List<Workload> onThePath =
        workloads.stream()
            .filter(one -> depth(one) >= 0)
            .sorted(Comparator.comparingInt(one -> graph.allCallers(one).size()))
            .toList();
    return onThePath.stream()
        .flatMap(one -> Stream.concat(rise(one, Signal.ERRORS).stream(), slow(one).stream()))
        .filter(rise -> !rise.over())
        .findFirst()
        .map(MeasuredHarm::of)
        .or(() ->
            onThePath.stream()
                .flatMap(one -> slowRoute(one).stream())
                .filter(SlowRoute::harms)
                .findFirst()
                .map(SlowRoute::harm))
        .or(() -> harmfulQueues().stream().findFirst().map(GrowingQueue::harm));
  }

  Optional<SlowRoute> slowRoute(Workload workload) {
    return slowRoutes.computeIfAbsent(workload, _ -> new SlowRouteSearch(this, workload).find());
  }

  public List<GrowingQueue> harmfulQueues() {
    return workloads.stream()
        .flatMap(one -> GrowingQueue.of(this, one).stream())
        .filter(queue -> queue.harms(situation))
        .toList();
  }

  /** The latency of its requests, or of its direct callers', would show if they suffered. */
  boolean isWatched(Workload workload) {
    return Stream.concat(Stream.of(workload), graph.callers(workload).stream())
        .anyMatch(one -> of(one, Signal.LATENCY).isPresent());
  }

  /** Those whose latency has risen at all. */
  public List<Workload> slower() {
    return workloads.stream().filter(one -> rise(one, Signal.LATENCY).isPresent()).toList();
  }

  /** The release that came just before this time, and has changed what runs. */
  Optional<WorkloadRelease> releaseBefore(Workload workload, Instant since, Duration within) {
    return RecentChange.before(situation, workload, since, within)
        .filter(RecentChange.Released.class::isInstance)
        .map(change -> ((RecentChange.Released) change).release())
        .findFirst();
  }

  Optional<WorkloadRelease> releaseBefore(Workload workload, Rise rise) {
    return releaseBefore(workload, rise.since(), rise.blur().plusMinutes(3));
  }

  /** The limit that its pods have, as it is written; empty for none. */
  static String limit(Workload workload, String container, String resource) {
    return workload
        .liveContainers()
        .filter(one -> one.name().equals(container))
        .map(one -> one.spec().at("/resources/limits").path(resource).asText())
        .findFirst()
        .orElse("");
  }
}
