package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a node or a zone that all slow workloads share.
 *
 * @param slower those whose latency has risen, and that nothing else explains
 * @param worst the largest of those rises
 */
record Placement(SnapshotMetrics measured, List<Workload> slower, Rise worst) {
  private static final String ZONE = "topology.kubernetes.io/zone";

  /** The nodes of its slow pods; of all its pods, if they were not measured one by one. */
  static Set<String> slowNodes(SnapshotMetrics measured, Workload workload, Rise latency) {
    List<Pod> slow =
        workload.live().stream()
            .filter(pod -> latencyOf(measured, pod, latency).orElse(0) >= latency.threshold())
            .toList();
    return nodes(slow.isEmpty() ? workload.live() : slow);
  }

  private static OptionalDouble latencyOf(SnapshotMetrics measured, Pod pod, Rise during) {
    return measured
        .of(pod.resource(), Signal.LATENCY)
        .map(series -> series.medianDuring(during))
        .orElse(OptionalDouble.empty());
  }

  private static Set<String> nodes(List<Pod> pods) {
    return pods.stream()
        .map(Pod::node)
        .filter(node -> !node.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Set<String> slowNodes(Workload workload) {
    return slowNodes(measured, workload, latency(workload));
  }

  private Rise latency(Workload workload) {
    return measured.rise(workload, Signal.LATENCY).orElseThrow();
  }

  private List<String> candidates() {
    return slower.stream().flatMap(one -> slowNodes(one).stream()).distinct().toList();
  }

  /**
   * The node of slow workloads whose retransmits or drops have risen most. Its peers retransmit
   * too, but less.
   */
  Optional<Suspect> losingPackets() {
    Optional<Rise> loss =
        candidates().stream()
            .flatMap(node ->
                Stream.of(Signal.RETRANSMITS, Signal.NODE_DROPS)
                    .flatMap(signal -> measured.riseOfNode(node, signal).stream()))
            .filter(rise -> rise.beganBy(worst))
            .max(Comparator.comparingDouble(Rise::growth));
    if (loss.isEmpty()) {
      return Optional.empty();
    }
    String node = loss.get().series().object().substring("Node/".length());
    List<Workload> inside = slower.stream().filter(one -> slowNodes(one).contains(node)).toList();
    if (inside.size() < 2) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.node-loss", node, Phrases.some(inside));
    return Optional.of(suspect(slowNode(node, "loss", summary).because(loss.get()), inside));
  }

  private static Suspect slowNode(String node, String reason, Text summary) {
    return new Suspect(CauseKind.NODE_SLOW, "", "Node/" + node, summary)
        .reason(reason)
        .advise(Text.of("diagnosis.node-slow-advice", node));
  }

  /**
   * A node whose network is slow: calls that enter or leave it are slow, and others are not. Of
   * several that fit, the one with most slow pods.
   */
  Optional<Suspect> slowNetwork() {
    List<String> fitting =
        candidates().stream()
            .filter(this::slowsCrossingCalls)
            .sorted(Comparator.comparingLong((String one) -> slowPods(one::equals)).reversed())
            .toList();
    if (fitting.isEmpty()) {
      return Optional.empty();
    }
    String node = fitting.getFirst();
    List<Workload> called = slowCallsAcross(node).stream().map(Edge::callee).distinct().toList();
    Text summary = Text.of("diagnosis.node-network", node, Phrases.some(called));
    Suspect suspect = slowNode(node, "latency", summary);
    if (fitting.size() > 1) {
      // Between two nodes, nothing tells at which end the delay is.
      suspect
          .because(Text.of("diagnosis.node-network-other", fitting.get(1)))
          .advise(Text.of("diagnosis.node-network-advice", node, fitting.get(1)));
    }
    return Optional.of(suspect(suspect, called));
  }

  private record Edge(Workload caller, Workload callee) {
    boolean touches(Workload workload) {
      return caller.equals(workload) || callee.equals(workload);
    }

    boolean crosses(String node) {
      Set<String> from = nodes(caller.live());
      Set<String> to = nodes(callee.live());
      return (from.equals(Set.of(node)) && !to.contains(node))
          || (to.equals(Set.of(node)) && !from.contains(node));
    }
  }

  private List<Edge> callsOf(Workload callee) {
    return measured.graph().callers(callee).stream()
        .map(caller -> new Edge(caller, callee))
        .toList();
  }

  private List<Edge> slowCallsAcross(String node) {
    return slower.stream()
        .flatMap(one -> callsOf(one).stream())
        .filter(call -> call.crosses(node))
        .toList();
  }

  private boolean slowsCrossingCalls(String node) {
    List<Edge> slow = slowCallsAcross(node);
    Set<Workload> called = slow.stream().map(Edge::callee).collect(Collectors.toSet());
    List<List<Edge>> fast =
        measured.workloads().stream()
            .filter(one -> measured.isFast(one, worst))
            .map(this::callsOf)
            .filter(calls -> !calls.isEmpty())
            .toList();
    long fastAcross =
        fast.stream().filter(calls -> calls.stream().allMatch(call -> call.crosses(node))).count();
    boolean oneWorkloadExplains =
        slower.stream().anyMatch(one -> slow.stream().allMatch(call -> call.touches(one)));
    return !oneWorkloadExplains
        && fastAcross < fast.size()
        && fastAcross * 3 <= called.size()
        && slower.stream()
            .allMatch(
                one -> measured.graph().withAllCallees(one).stream().anyMatch(called::contains));
  }

  /** Of several that fit, the one with most slow pods. */
  Optional<Suspect> shared() {
    Optional<String> node =
        candidates().stream()
            .filter(one -> explains(one::equals))
            .max(Comparator.comparingLong(one -> slowPods(one::equals)));
    if (node.isPresent()) {
      List<Workload> inside = slowIn(node.get()::equals);
      Text summary = Text.of("diagnosis.node-slow", node.get(), Phrases.some(inside));
      return Optional.of(suspect(slowNode(node.get(), "latency", summary), inside));
    }
    for (String zone :
        candidates().stream().map(this::zone).filter(one -> !one.isEmpty()).distinct().toList()) {
      Predicate<String> within = one -> zone(one).equals(zone);
      if (explains(within)) {
        String name = ShortText.of(zone, 63);
        List<Workload> inside = slowIn(within);
        Text summary = Text.of("diagnosis.zone-slow", name, Phrases.some(inside));
        Suspect suspect = new Suspect(CauseKind.ZONE_SLOW, "", "Zone/" + name, summary);
        return Optional.of(suspect(suspect.advise(Text.of("diagnosis.zone-slow-advice")), inside));
      }
    }
    return Optional.empty();
  }

  /** The other pods of a slow workload are fast, so that the workload itself is not at fault. */
  boolean hasFastSiblings() {
    return slower.stream().anyMatch(one -> !fastPods(one).isEmpty());
  }

  private List<Pod> fastPods(Workload workload) {
    Rise latency = latency(workload);
    return workload.live().stream()
        .filter(pod ->
            latencyOf(measured, pod, latency).orElse(Double.POSITIVE_INFINITY)
                < latency.threshold())
        .toList();
  }

  private boolean explains(Predicate<String> place) {
    List<Workload> inside = slowIn(place);
    List<Set<String>> fast = new ArrayList<>();
    measured.workloads().stream()
        .filter(one -> measured.isFast(one, worst))
        .forEach(one -> fast.add(nodes(one.live())));
    slower.forEach(one -> fastPods(one).forEach(pod -> fast.add(Set.of(pod.node()))));
    long fastInside = fast.stream().filter(nodes -> nodes.stream().allMatch(place)).count();
    boolean fastOutside = fast.stream().anyMatch(nodes -> nodes.stream().noneMatch(place));
    return slowPods(place) >= 2
        && fastOutside
        && fastInside * 3 <= inside.size()
        && slower.stream().allMatch(one -> inside.contains(one) || talksTo(one, inside));
  }

  private List<Workload> slowIn(Predicate<String> place) {
    return slower.stream().filter(one -> slowNodes(one).stream().allMatch(place)).toList();
  }

  /** Pods count singly only where others of their workload are fast. */
  private long slowPods(Predicate<String> place) {
    return slowIn(place).stream()
        .mapToLong(one ->
            fastPods(one).isEmpty()
                ? 1
                : one.live().stream()
                    .filter(pod -> place.test(pod.node()) && !fastPods(one).contains(pod))
                    .count())
        .sum();
  }

  /**
   * A callee looks slow too where its callers do the measuring. Of a workload whose calls are
   * unknown, this cannot be ruled out.
   */
  private boolean talksTo(Workload workload, List<Workload> inside) {
    CallGraph graph = measured.graph();
    boolean unknown =
        Stream.concat(graph.callers(workload).stream(), graph.callees(workload).stream())
            .allMatch(one -> measured.of(one, Signal.LATENCY).isEmpty());
    return (unknown && inside.size() * 2 >= slower.size())
        || inside.stream()
            .anyMatch(one ->
                graph.withAllCallees(workload).contains(one)
                    || graph.callers(workload).contains(one));
  }

  private String zone(String node) {
    return measured
        .situation()
        .cluster()
        .find("Node", "", node)
        .map(one -> one.labels().getOrDefault(ZONE, ""))
        .orElse("");
  }

  private Suspect suspect(Suspect suspect, List<Workload> inside) {
    inside.stream().limit(3).forEach(one -> suspect.because(latency(one)));
    Workload nearest = inside.stream().max(Comparator.comparingInt(measured::depth)).orElseThrow();
    return MetricRules.fixIfItGoesOn(suspect.in(nearest), worst);
  }
}
