package dev.tasuki.diagnosis.capacity;

import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad.Output;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares what the pods of a node use, by the metrics API, with what they request. */
public record NodeLoadRules(ClusterObjects cluster, ApiObject node, DiagnoseNodeLoad.Input asked) {
  /** A pod is to blame if it uses this share of the node beyond its request. */
  private static final double EXCESS = 0.15;

  /** Processes outside pods are to blame if they use this share of the node. */
  private static final double OUTSIDE = 0.35;

  private record Use(Pod pod, double used, double requested) {
    double excess() {
      return used - requested;
    }
  }

  public Output judge() {
    if (node.condition("Ready", "True").isEmpty()) {
      return caused(
          Kind.NOT_READY, Text.EMPTY, Text.of("capacity.node-not-ready", node.name()), Text.EMPTY);
    }
    if (asked.resource().equals("disk") || node.condition("DiskPressure", "True").isPresent()) {
      return caused(
          Kind.DISK,
          Text.EMPTY,
          Text.of("capacity.node-disk", node.name(), status("DiskPressure")),
          Text.of("capacity.node-disk-advice", node.name()));
    }
    // Of CPU and memory the fuller one counts, whichever the alert was about.
    Optional<String> fuller =
        Amounts.RESOURCES.stream()
            .filter(one -> used(node, one).isPresent())
            .max(Comparator.comparingDouble(this::share));
    if (fuller.isEmpty()) {
      return withoutCause(
          Kind.UNMEASURED,
          Text.of("capacity.node-unmeasured", node.name(), status("MemoryPressure")));
    }
    String resource = fuller.get();
    List<Use> uses = uses(resource);
    Text seen =
        Text.of(
            "capacity.node-uses",
            node.name(),
            Math.round(share("cpu") * 100),
            Math.round(share("memory") * 100),
            resource,
            top(uses, resource));
    if (share(resource) * 100 < asked.high()) {
      return asked.resource().equals("io")
          ? caused(Kind.IO, seen, Text.of("capacity.node-io"), Text.of("capacity.node-io-advice"))
          : withoutCause(Kind.CALM, Text.of("capacity.node-calm", seen, asked.high()));
    }
    double size = Amounts.allocatable(node, resource);
    Optional<Use> greedy =
        uses.stream()
            .max(Comparator.comparingDouble(Use::excess))
            .filter(one -> one.excess() >= size * EXCESS);
    if (greedy.isPresent()) {
      return blame(greedy.get(), resource, seen);
    }
    if (uses.size() < pods().filter(Pod::ready).count()) {
      return withoutCause(Kind.UNMEASURED, Text.of("capacity.node-partly-measured", seen));
    }
    double outside = share(resource) * size - uses.stream().mapToDouble(Use::used).sum();
    return outside >= size * OUTSIDE
        ? caused(
            Kind.SYSTEM,
            seen,
            Text.of("capacity.node-system", Amounts.shown(outside, resource)),
            Text.of("capacity.node-system-advice"))
        : caused(
            Kind.CROWDED,
            seen,
            Text.of("capacity.node-crowded"),
            Text.of("capacity.node-crowded-advice"));
  }

  private Output blame(Use use, String resource, Text seen) {
    ApiObject pod = use.pod().resource();
    Text summary = Text.of("capacity.node-workload", pod.namespace() + "/" + pod.name(), resource);
    Text advice = Text.of("capacity.node-workload-advice");
    String suffix = "-" + pod.labels().getOrDefault("pod-template-hash", "");
    boolean movable =
        pod.owner().startsWith("ReplicaSet/")
            && pod.owner().endsWith(suffix)
            && !pod.namespace().equals("kube-system");
    boolean room =
        cluster
            .openNodes()
            .filter(other -> !other.equals(node) && tolerable(other))
            .anyMatch(other -> hasRoom(other, resource, use.used()));
    if (!movable || !room) {
      return caused(
          Kind.WORKLOAD,
          seen,
          summary,
          Text.join(
              " ",
              advice,
              movable ? Text.of("capacity.node-no-room") : Text.of("capacity.node-unmovable")));
    }
    String deployment =
        pod.owner().substring("ReplicaSet/".length(), pod.owner().length() - suffix.length());
    Output found = caused(Kind.WORKLOAD, seen, summary, advice);
    return new Output(
        node.name(), Kind.WORKLOAD, found.finding(), pod.namespace(), deployment, found.details());
  }

  private boolean hasRoom(ApiObject other, String resource, double more) {
    return used(other, resource)
        .filter(used -> (used + more) * 100 < Amounts.allocatable(other, resource) * asked.high())
        .isPresent();
  }

  /** It has no taint that this node lacks. */
  private boolean tolerable(ApiObject other) {
    return node.list("/spec/taints").containsAll(other.list("/spec/taints"));
  }

  private Stream<Pod> pods() {
    return cluster.pods().filter(pod -> pod.node().equals(node.name()));
  }

  /** Of the pods that have metrics, the largest first. */
  private List<Use> uses(String resource) {
    List<Use> uses = new ArrayList<>();
    for (Pod pod : pods().toList()) {
      cluster
          .all("PodMetrics")
          .filter(one -> one.name().equals(pod.name()))
          .filter(one -> one.namespace().equals(pod.resource().namespace()))
          .forEach(one -> uses.add(new Use(pod, total(one, resource), pod.requested(resource))));
    }
    uses.sort(Comparator.comparingDouble(Use::used).reversed());
    return uses;
  }

  private static double total(ApiObject podMetrics, String resource) {
    return podMetrics.list("/containers").stream()
        .mapToDouble(container -> Amounts.of(container.path("usage"), resource))
        .sum();
  }

  private static Text top(List<Use> uses, String resource) {
    return uses.isEmpty()
        ? Text.of("capacity.unknown")
        : Text.join(
            ", ",
            uses.stream()
                .limit(3)
                .map(use ->
                    Text.of(
                        "capacity.pod-uses",
                        use.pod().resource().namespace() + "/" + use.pod().name(),
                        Amounts.shown(use.used(), resource),
                        Amounts.shown(use.requested(), resource)))
                .toList());
  }

  private Optional<Double> used(ApiObject of, String resource) {
    return cluster
        .all("NodeMetrics")
        .filter(one ->
            one.name().equals(of.name())
                && one.at("/usage").has(resource)
                && Amounts.allocatable(of, resource) > 0)
        .findFirst()
        .map(one -> Amounts.of(one.at("/usage"), resource));
  }

  private double share(String resource) {
    return used(node, resource).map(used -> used / Amounts.allocatable(node, resource)).orElse(0.0);
  }

  private String status(String condition) {
    return Stream.of("True", "False")
        .filter(one -> node.condition(condition, one).isPresent())
        .findFirst()
        .orElse("Unknown");
  }

  private Output withoutCause(Kind kind, Text text) {
    return output(kind, List.of(), text);
  }

  private Output caused(Kind kind, Text seen, Text summary, Text advice) {
    FindingDetails.Cause cause =
        FindingDetails.Cause.of("Node/" + node.name(), summary, List.of(seen, warning()), advice);
    return output(kind, List.of(cause), seen, summary, advice);
  }

  private Output output(Kind kind, List<FindingDetails.Cause> causes, Text... sentences) {
    List<Text> paragraph =
        Stream.of(Stream.of(cluster.gaps()), Stream.of(sentences), Stream.of(warning()))
            .flatMap(some -> some)
            .filter(part -> !part.isEmpty())
            .toList();
    return new Output(
        node.name(),
        kind,
        Text.join(" ", paragraph).rendered(),
        "",
        "",
        FindingDetails.of(Text.EMPTY, causes, List.of(), List.of(), List.of(cluster.gaps())));
  }

  private Text warning() {
    return cluster
        .warnings()
        .filter(event -> event.about().equals(node.name()))
        .findFirst()
        .map(event ->
            Text.of(
                "capacity.node-warning",
                event.resource().text("/reason"),
                Shortage.quoted(event.message())))
        .orElse(Text.EMPTY);
  }
}
