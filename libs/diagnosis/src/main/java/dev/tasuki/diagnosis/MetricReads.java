package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says which series a snapshot needs. */
final class MetricReads {
  private static final int WORKLOADS = 60;
  private static final int NODES = 30;
  private static final int PODS = 60;
  private static final int CLAIMS = 60;

  private MetricReads() {}

  /**
   * Those of each namespace on the path whose pods were read, and then those of the single pods
   * that may be slow.
   */
  static List<Read> of(Situation situation) {
    List<Read> reads = new ArrayList<>();
    SnapshotMetrics measured = new SnapshotMetrics(situation);
    for (String namespace :
        situation.path().stream().map(Workload::namespace).distinct().toList()) {
      // A mesh may show calls to workloads that are not on the path, so the others are measured
      // too.
      List<Workload> workloads =
          Stream.concat(situation.path().stream(), situation.workloads().stream())
              .distinct()
              .filter(
                  one -> one.namespace().equals(namespace) && !one.isJob() && !one.live().isEmpty())
              .limit(WORKLOADS)
              .toList();
      if (!workloads.isEmpty()) {
        reads.add(new Read.Metrics(scope(situation, namespace, workloads)));
      }
      List<Workload> slower =
          measured.slower().stream().filter(one -> one.namespace().equals(namespace)).toList();
      if (!slower.isEmpty()) {
        List<String> pods = pods(slower).map(Pod::name).limit(PODS).toList();
        reads.add(new Read.Metrics(new MetricScope(namespace, List.of(), nodes(slower), pods)));
        // For their zones.
        nodes(workloads).keySet().forEach(node -> reads.add(new Read.One("Node", "", node)));
      }
    }
    return reads;
  }

  private static MetricScope scope(
      Situation situation, String namespace, List<Workload> workloads) {
    Stream<String> services =
        workloads.stream()
            .flatMap(one -> situation.services().of(one).stream())
            .map(ApiObject::id)
            .distinct()
            .limit(WORKLOADS);
    Stream<String> claims =
        pods(workloads)
            .flatMap(Pod::claimNames)
            .distinct()
            .limit(CLAIMS)
            .map(name -> "PersistentVolumeClaim/" + name);
    List<String> objects =
        Stream.of(workloads.stream().map(Workload::toString), services, claims)
            .flatMap(some -> some)
            .toList();
    return new MetricScope(
        namespace, objects, nodes(workloads), List.of(), addresses(situation, workloads));
  }

  /** The address of a pod in its node's network is also that of other programs. */
  private static Map<String, String> addresses(Situation situation, List<Workload> workloads) {
    Map<String, String> addresses = new HashMap<>();
    for (Workload workload : workloads) {
      workload.live().stream()
          .map(Pod::resource)
          .filter(pod -> !pod.at("/spec/hostNetwork").asBoolean())
          .takeWhile(_ -> addresses.size() < PODS)
          .forEach(pod -> addresses.put(pod.text("/status/podIP"), workload.toString()));
      situation
          .services()
          .of(workload)
          .forEach(service -> addresses.put(service.text("/spec/clusterIP"), service.id()));
    }
    addresses.keySet().removeAll(Set.of("", "None"));
    return addresses;
  }

  /** The signals of which a snapshot has no series, without those that only serve others. */
  static List<Signal> missing(Snapshot snapshot) {
    Set<Signal> missing = EnumSet.allOf(Signal.class);
    snapshot.series().forEach(one -> missing.remove(one.signal()));
    if (!missing.contains(Signal.TIMED)) {
      missing.removeAll(Set.of(Signal.REQUESTS, Signal.LATENCY));
    }
    missing.removeAll(
        Set.of(
            Signal.CALLS,
            Signal.CONNECTION_LIMIT,
            Signal.VOLUME_SIZE,
            Signal.CONSUMERS,
            Signal.TIMED,
            Signal.TIME_SPENT));
    return List.copyOf(missing);
  }

  private static SortedMap<String, String> nodes(List<Workload> workloads) {
    SortedMap<String, String> nodes = new TreeMap<>();
    pods(workloads)
        .filter(pod -> !pod.node().isEmpty())
        .takeWhile(_ -> nodes.size() < NODES)
        .forEach(pod -> nodes.put(pod.node(), pod.resource().text("/status/hostIP")));
    return nodes;
  }

  private static Stream<Pod> pods(List<Workload> workloads) {
    return workloads.stream().flatMap(one -> one.live().stream());
  }
}
