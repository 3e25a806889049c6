package dev.tasuki.diagnosis.path;

import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the access logs say of the requests that users send. */
public final class Traffic {
  /** One in so many requests of a route may fail in a healthy system. */
  private static final int TOLERATED = 20;

  /** A surge of failures counts if at least one in this many requests fails. */
  private static final int TOLERATED_IN_A_SURGE = 100;

  private static final Duration ALWAYS = Duration.ofMinutes(30);
  private static final Duration LATELY = Duration.ofMinutes(5);

  /** Requests may fail for so long while a pod starts or a leader is elected. */
  private static final Duration HANDOVER = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final Services services;
  private final List<FailingRequests> failing = new ArrayList<>();
  private final List<FailingRequests> ended = new ArrayList<>();
  private final List<FailingRequests> recovered = new ArrayList<>();
  private final List<FailingRequests> strays = new ArrayList<>();
  private final Map<Workload, Long> served = new HashMap<>();

  Traffic(Cluster cluster, Services services, List<Workload> workloads) {
    this.cluster = cluster;
    this.services = services;
    workloads.forEach(this::read);
    failing.sort(Comparator.comparingLong((FailingRequests one) -> one.event().count()).reversed());
  }

  private void read(Workload workload) {
    Instant now = cluster.snapshot().at();
    List<FailingRequests> failures = new ArrayList<>();
    for (LogEvent event : events(workload)) {
      LogEvent.Answers answers = event.answers().orElseThrow();
      if (answers.status() < 400 && event.at().plus(LATELY).isAfter(now)) {
        served.merge(workload, event.count(), Long::sum);
      } else if (answers.status() >= 400) {
        failures.add(new FailingRequests(workload, event, answers));
      }
    }
    failures.stream()
        .filter(one -> one.failedAgain() || one.event().count() < ErrorLine.TELLING)
        .forEach(strays::add);
    failures.removeIf(this::areUsual);
    failures.stream().filter(one -> endedWithAnOutage(one, failures)).forEach(recovered::add);
    failing.addAll(
        ifTelling(
            failures.stream()
                .filter(one -> one.event().goesOn(now))
                .filter(one -> one.since().plus(HANDOVER).isBefore(now) || !awaitsAPod(workload, 3))
                .filter(
                    one -> !recovered.contains(one) || (one.failedAgain() && !one.hasSucceeded()))
                .filter(one -> !one.succeedAgain() && !sum(one, failures).succeedAgain())
                .toList()));
    if (failing(workload).isEmpty()) {
      ended.addAll(
          ifTelling(
              failures.stream()
                  .filter(one ->
                      one.answers().status() >= 500 && one.event().at().plus(LATELY).isAfter(now))
                  .toList()));
    }
  }

  /** Whether a pod is starting or stopping within so many calls from a workload. */
  private boolean awaitsAPod(Workload caller, int hops) {
    List<Workload> called =
        services
            .calledBy(caller)
            .flatMap(service -> services.backends(service).stream())
            .filter(one -> !one.equals(caller))
            .toList();
    return called.stream().flatMap(one -> one.pods().stream()).anyMatch(PodHealth::comesOrGoes)
        || (hops > 1 && called.stream().anyMatch(one -> awaitsAPod(one, hops - 1)));
  }

  private static List<FailingRequests> ifTelling(List<FailingRequests> failures) {
    return FailingRequests.count(failures) >= ErrorLine.TELLING ? failures : List.of();
  }

  private List<LogEvent> events(Workload workload) {
    return workload.live().stream()
        .flatMap(pod ->
            pod.containers().stream()
                .flatMap(container -> cluster.log(pod, container, false).stream()))
        .filter(event -> event.answers().isPresent())
        .toList();
  }

  /** Their outage is over, and what the pods have seen fail since may be chance. */
  private static boolean endedWithAnOutage(FailingRequests one, List<FailingRequests> all) {
    Optional<Instant> end = one.answers().recovered();
    if (end.isEmpty()
        || (one.failedAgain()
            && all.stream().filter(FailingRequests::failedAgain).count() >= ErrorLine.TELLING)) {
      return false;
    }
    List<FailingRequests> later =
        all.stream()
            .filter(other -> other.answers().route().equals(one.answers().route()))
            .filter(other -> other.answers().recovered().isEmpty())
            .filter(other -> other.event().at().isAfter(end.get()))
            .toList();
    return FailingRequests.count(later) < (one.hasSucceeded() ? ErrorLine.TELLING : 1);
  }

  private boolean areUsual(FailingRequests one) {
    long count = one.event().count();
    if (one.answers().status() < 500) {
      return one.answers().servedBefore() == 0 && !wasChanged(cluster, one.workload());
    }
    if (one.event().surged()) {
      return count * (count >= 10 ? TOLERATED_IN_A_SURGE : TOLERATED) < one.outOf();
    }
    boolean always = one.since().plus(ALWAYS).isBefore(one.event().at());
    return count * TOLERATED
        < (always ? count + served.getOrDefault(one.workload(), 0L) : one.outOf());
  }

  /** It had a release, or an edit of what it reads, within the time that was asked about. */
  public static boolean wasChanged(Cluster cluster, Workload workload) {
    Instant from = cluster.snapshot().at().minus(cluster.snapshot().asked().recent());
    Stream<Instant> edits =
        PodSetting.sources(cluster, workload)
            .flatMap(source -> Writes.dataEdit(cluster, source).stream())
            .map(Change::at);
    return Stream.concat(
            edits, WorkloadRelease.of(cluster, workload).map(WorkloadRelease::at).stream())
        .anyMatch(from::isBefore);
  }

  /** The most frequent first. */
  public List<FailingRequests> failing() {
    return List.copyOf(failing);
  }

  public List<FailingRequests> failing(Workload workload) {
    return failing.stream().filter(one -> one.workload().equals(workload)).toList();
  }

  /**
   * The same failures, added up over the replicas whose logs were read. A sidecar's are not counted
   * twice.
   */
  public FailingRequests ofAllReplicas(FailingRequests one) {
    return sum(one, failing(one.workload()));
  }

  private FailingRequests sum(FailingRequests one, List<FailingRequests> ofItsWorkload) {
    List<LogEvent> same =
        ofItsWorkload.stream()
            .filter(other ->
                other.answers().route().equals(one.answers().route())
                    && other.answers().status() == one.answers().status())
            .map(FailingRequests::event)
            .toList();
    return one.workload().live().stream()
        .flatMap(pod ->
            pod.containers().stream()
                .flatMap(container -> cluster.log(pod, container, false).stream())
                .filter(same::contains)
                .max(Comparator.comparingLong(LogEvent::count))
                .stream())
        .map(event -> new FailingRequests(one.workload(), event, event.answers().orElseThrow()))
        .reduce(FailingRequests::plus)
        .orElse(one);
  }

  /**
   * The server errors of its last outage within the last minutes, if none of its routes keeps
   * failing.
   */
  public List<FailingRequests> ended(Workload workload) {
    List<FailingRequests> last = new ArrayList<>();
    for (FailingRequests one :
        ended.stream()
            .filter(any -> any.workload().equals(workload))
            .sorted(Comparator.comparing(FailingRequests::since))
            .toList()) {
      if (one.event().count() >= ErrorLine.TELLING
          && last.stream()
              .allMatch(earlier -> earlier.event().at().plusSeconds(60).isBefore(one.since()))) {
        last.clear();
      }
      last.add(one);
    }
    return last;
  }

  /** The failures in a namespace that were part of an outage that is over. */
  List<FailingRequests> recovered(String namespace) {
    return recovered.stream().filter(one -> one.workload().namespace().equals(namespace)).toList();
  }

  /** Its routes that worked before an outage, and have neither failed nor succeeded after it. */
  public Stream<String> untried(Workload workload) {
    List<LogEvent.Answers> all =
        recovered.stream()
            .filter(one -> one.workload().equals(workload) && !one.failedAgain())
            .map(FailingRequests::answers)
            .toList();
    return all.stream()
        .filter(one -> one.servedBefore() > 0)
        .map(LogEvent.Answers::route)
        .filter(route ->
            all.stream().noneMatch(one -> one.route().equals(route) && one.servedAfter() > 0));
  }

  /**
   * Whether these failures show when a present fault began. Those that began with an outage that is
   * over do not, even if their route has yet to succeed.
   */
  public boolean showOnset(FailingRequests failures) {
    return !recovered.contains(failures);
  }

  /** Whether an isolated request failed within a second of this time. */
  boolean hadStrayFailure(String namespace, Instant at) {
    return strays.stream()
        .filter(one -> one.workload().namespace().equals(namespace))
        .anyMatch(one -> Duration.between(one.event().at(), at).abs().toSeconds() < 1);
  }

  public boolean fails() {
    return !failing.isEmpty();
  }

  /** When requests began to fail; absent unless a log shows the time before that. */
  public Optional<Instant> onset() {
    return failing.stream()
        .filter(this::showOnset)
        .filter(FailingRequests::areNew)
        .map(FailingRequests::since)
        .min(Comparator.naturalOrder());
  }

  public long served(Workload workload) {
    return served.getOrDefault(workload, 0L);
  }

  boolean isServedIn(String namespace) {
    return served.keySet().stream().anyMatch(one -> one.namespace().equals(namespace));
  }
}
