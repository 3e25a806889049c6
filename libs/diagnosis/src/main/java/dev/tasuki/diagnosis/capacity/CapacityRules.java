package dev.tasuki.diagnosis.capacity;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Action;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Remedy;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Finds why a cluster lacks nodes, or would lack them if its largest one failed. */
public record CapacityRules(ClusterObjects cluster, DiagnoseCapacity.Input asked) {
  private static final String GROUP = "eks.amazonaws.com/nodegroup";
  private static final int LISTED = 3;

  /** Quotas may promise this much more than the nodes have, as in the public alert. */
  private static final double QUOTAS = 1.5;

  public DiagnoseCapacity.Output judge() {
    Map<Kind, Shortage> first = new TreeMap<>();
    Stream.of(
            autoscalerDown(),
            new KarpenterRules(cluster, asked).check(),
            new ClusterAutoscalerRules(cluster, asked).check(),
            podsWait(),
            Amounts.RESOURCES.stream().flatMap(resource -> overcommit(resource).stream()),
            Amounts.RESOURCES.stream().flatMap(resource -> quotas(resource).stream()))
        .flatMap(some -> some)
        .forEach(shortage -> first.putIfAbsent(shortage.kind(), shortage));
    Text totals =
        Text.of(
            "capacity.totals",
            cluster.openNodes().count(),
            cluster.all("Node").count(),
            Amounts.shown(requested("cpu"), "cpu"),
            Amounts.shown(allocatable("cpu").sum(), "cpu"),
            Amounts.shown(requested("memory"), "memory"),
            Amounts.shown(allocatable("memory").sum(), "memory"));
    List<Shortage> listed = first.values().stream().limit(LISTED).toList();
    Text noCause = listed.isEmpty() ? Text.of("capacity.no-cause") : Text.EMPTY;
    List<Text> parts = new ArrayList<>(List.of(cluster.gaps(), noCause));
    listed.forEach(shortage -> parts.addAll(List.of(shortage.summary(), shortage.advice())));
    parts.add(totals);
    return new DiagnoseCapacity.Output(
        List.copyOf(first.keySet()),
        Text.join(" ", parts.stream().filter(part -> !part.isEmpty()).toList()).rendered(),
        cluster.unread().isEmpty(),
        waiting(cluster).count(),
        // A higher limit does not help while launches fail.
        first.values().stream().findFirst().map(Shortage::fix).orElse(Remedy.MANUAL),
        FindingDetails.of(
            harm(),
            listed.stream().map(shortage -> shortage.asCause(totals)).toList(),
            List.of(),
            List.of(),
            List.of(cluster.gaps())));
  }

  private Text harm() {
    long pods = waiting(cluster).count();
    return pods == 0 ? Text.EMPTY : Text.of("capacity.harm", pods);
  }

  static Stream<Pod> waiting(ClusterObjects cluster) {
    return cluster
        .pods()
        .filter(pod ->
            pod.resource()
                .condition("PodScheduled", "False")
                .filter(condition -> condition.path("reason").asText().equals("Unschedulable"))
                .isPresent());
  }

  private Stream<Pod> autoscalers() {
    return cluster
        .pods()
        .filter(pod -> autoscaler(pod).matches("karpenter|(aws-)?cluster-autoscaler"));
  }

  private static String autoscaler(Pod pod) {
    Map<String, String> labels = pod.resource().labels();
    return labels.getOrDefault("app.kubernetes.io/name", labels.getOrDefault("app", ""));
  }

  private Stream<Shortage> autoscalerDown() {
    return autoscalers()
        .filter(pod ->
            autoscalers()
                .noneMatch(other -> other.ready() && autoscaler(other).equals(autoscaler(pod))))
        .map(pod ->
            new Shortage(
                Kind.AUTOSCALER_DOWN,
                "Pod/" + pod.name(),
                Text.of("capacity.autoscaler-down", autoscaler(pod), name(pod)),
                Text.EMPTY,
                diagnose(pod)));
  }

  private Stream<Shortage> podsWait() {
    return waiting(cluster)
        .min(Comparator.comparing(pod -> pod.resource().created()))
        .map(this::podsWait)
        .stream();
  }

  private Shortage podsWait(Pod oldest) {
    JsonNode condition = oldest.resource().condition("PodScheduled", "False").orElseThrow();
    // What an autoscaler says of the pod is more to the point than what the scheduler says.
    String why =
        cluster
            .warnings()
            .filter(event -> event.about().equals(oldest.name()))
            .map(ApiEvent::message)
            .filter(message -> message.startsWith("Failed to schedule pod"))
            .findFirst()
            .orElse(condition.path("message").asText());
    Text text =
        Text.of("capacity.pods-wait", waiting(cluster).count(), name(oldest), Shortage.quoted(why));
    Remedy nodes =
        Amounts.RESOURCES.stream()
            .filter(resource -> why.contains("Insufficient " + resource))
            .flatMap(resource -> overcommit(resource).stream())
            .map(Shortage::fix)
            .filter(fix -> fix.action() == Action.ADD_NODES)
            .findFirst()
            .orElse(diagnose(oldest));
    String object = nodes.action() == Action.ADD_NODES ? nodes.name() : "Pod/" + oldest.name();
    return new Shortage(Kind.PODS_WAIT, object, text, Text.EMPTY, nodes);
  }

  private Optional<Shortage> overcommit(String resource) {
    double missing =
        requested(resource) - allocatable(resource).sum() + allocatable(resource).max().orElse(0);
    if (missing <= 0) {
      return Optional.empty();
    }
    String largest =
        cluster
            .pods()
            .collect(
                Collectors.groupingBy(
                    pod -> pod.resource().namespace(),
                    TreeMap::new,
                    Collectors.summingDouble(pod -> pod.requested(resource))))
            .entrySet()
            .stream()
            .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
            .limit(LISTED)
            .map(one -> one.getKey() + " " + Amounts.shown(one.getValue(), resource))
            .collect(Collectors.joining(", "));
    Text seen = Text.of("capacity.overcommit", resource, Amounts.shown(missing, resource), largest);
    long closed = cluster.all("Node").count() - cluster.openNodes().count();
    if (autoscalers().findAny().isPresent() || cluster.all("NodePool").findAny().isPresent()) {
      return Optional.of(
          new Shortage(Kind.OVERCOMMIT, "", seen, Text.of("capacity.overcommit-autoscaled")));
    } else if (closed > 0) {
      return Optional.of(
          new Shortage(Kind.OVERCOMMIT, "", seen, Text.of("capacity.overcommit-closed", closed)));
    }
    Remedy fix = cluster.unread().isEmpty() ? moreNodes(resource, missing) : Remedy.MANUAL;
    return Optional.of(
        new Shortage(Kind.OVERCOMMIT, fix.name(), seen, Text.of("capacity.overcommit-fixed"), fix));
  }

  /**
   * Proposes more nodes for the named node group, or else for the largest managed node group
   * without taints.
   */
  private Remedy moreNodes(String resource, double missing) {
    Map<String, List<ApiObject>> groups = new TreeMap<>();
    for (ApiObject node : cluster.openNodes().toList()) {
      String group = node.labels().get(GROUP);
      if (group != null
          && (asked.pool().isEmpty()
              ? node.list("/spec/taints").isEmpty()
              : asked.pool().equals(group))) {
        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(node);
      }
    }
    if (groups.isEmpty()) {
      return Remedy.MANUAL;
    }
    Map.Entry<String, List<ApiObject>> largest =
        Collections.max(groups.entrySet(), Comparator.comparingInt(one -> one.getValue().size()));
    int size = largest.getValue().size();
    double ofOneNode = Amounts.allocatable(largest.getValue().getFirst(), resource);
    double needed = size + Math.ceil(missing / ofOneNode);
    long after = (long) Math.min(needed, (double) Amounts.raised(size, asked.percent()));
    return new Remedy(
        Action.ADD_NODES, "", largest.getKey(), "", String.valueOf(size), String.valueOf(after));
  }

  private Optional<Shortage> quotas(String resource) {
    ToDoubleFunction<ApiObject> hard =
        quota ->
            Stream.of(resource, "requests." + resource)
                .filter(quota.at("/spec/hard")::has)
                .mapToDouble(key -> Amounts.of(quota.at("/spec/hard"), key))
                .min()
                .orElse(0);
    double promised = cluster.all("ResourceQuota").mapToDouble(hard).sum();
    return cluster
        .all("ResourceQuota")
        .max(Comparator.comparingDouble(hard))
        .filter(_ -> promised > allocatable(resource).sum() * QUOTAS)
        .map(quota ->
            new Shortage(
                Kind.QUOTA_OVERCOMMIT,
                "",
                Text.of(
                    "capacity.quotas",
                    resource,
                    Amounts.shown(promised, resource),
                    quota.namespace() + "/" + quota.name(),
                    Amounts.shown(hard.applyAsDouble(quota), resource)),
                Text.of("capacity.quotas-advice")));
  }

  private double requested(String resource) {
    return cluster.pods().mapToDouble(pod -> pod.requested(resource)).sum();
  }

  private DoubleStream allocatable(String resource) {
    return cluster.openNodes().mapToDouble(node -> Amounts.allocatable(node, resource));
  }

  private static Remedy diagnose(Pod pod) {
    return new Remedy(Action.DIAGNOSE_POD, pod.resource().namespace(), pod.name(), "", "", "");
  }

  private static String name(Pod pod) {
    return pod.resource().namespace() + "/" + pod.name();
  }
}
