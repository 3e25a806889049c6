package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.change.ArgoSyncs;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.ClusterNames;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.traffic.Misrouted;
import dev.tasuki.diagnosis.rule.workload.BudgetBlocksDrain;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says what else a snapshot needs. Whoever gathers one asks again after each round, until nothing
 * is left. No read covers more than a namespace, except for lists of which a cluster has few.
 */
public final class Reads {
  private static final int LOGS = 120;
  private static final int PODS_OF_ONE = 2;
  private static final int NAMESPACES = 4;
  private static final int BY_NAME = 20;

  private static final List<String> EVERYWHERE =
      List.of(
          "Pod",
          "Deployment",
          "ReplicaSet",
          "StatefulSet",
          "DaemonSet",
          "ControllerRevision",
          "Service",
          "EndpointSlice",
          "ConfigMap",
          "NetworkPolicy",
          "Event");
  private static final List<String> AT_HOME =
      List.of(
          "Job",
          "CronJob",
          "Ingress",
          "HorizontalPodAutoscaler",
          "PersistentVolumeClaim",
          "PodDisruptionBudget",
          "ResourceQuota",
          "LimitRange");

  private final Situation situation;
  private final Set<Read> reads = new LinkedHashSet<>();

  private Reads(Situation situation) {
    this.situation = situation;
  }

  /** Those that were not tried yet. */
  public static List<Read> next(Snapshot snapshot) {
    Set<String> tried = new HashSet<>(snapshot.answered());
    snapshot.unread().forEach(one -> tried.add(one.what()));
    snapshot.unchecked().forEach(one -> tried.add(one.what()));
    Reads needs = new Reads(new Situation(snapshot));
    needs.namespaces();
    needs.reads.addAll(MetricReads.of(needs.situation));
    needs.logs().limit(LOGS).forEach(needs.reads::add);
    needs.situation.examined().forEach(needs::around);
    needs.names();
    needs.budgets();
    needs.applications();
    needs.reads.addAll(CustomResourceReads.of(needs.situation));
    return needs.reads.stream().filter(read -> !tried.contains(read.key())).toList();
  }

  private void namespaces() {
    String home = situation.namespace();
    whole(home);
    AT_HOME.forEach(kind -> all(kind, home));
    situation.calls().stream()
        .filter(call -> call.address().maybeInCluster())
        .sorted(Comparator.comparing(call -> !call.fails()))
        .flatMap(call ->
            call.caller().map(caller -> call.address().namespace(caller.namespace())).stream())
        .filter(
            namespace -> !namespace.equals(home) && namespace.matches("[a-z0-9][-a-z0-9]{0,62}"))
        .distinct()
        .limit(NAMESPACES)
        .forEach(this::whole);
  }

  private void whole(String namespace) {
    reads.add(new Read.One("Namespace", "", namespace));
    EVERYWHERE.forEach(kind -> all(kind, namespace));
  }

  /** Reads the logs of failing pods first, then those along the request path. */
  private Stream<Read> logs() {
    List<Workload> wanted =
        Stream.concat(
                situation.examined().stream()
                    .filter(one -> situation.depth(one) >= 0 || !situation.failing(one).isEmpty())
                    .sorted(Comparator.comparing(one -> situation.failing(one).isEmpty())),
                Misrouted.formerBackends(situation))
            .distinct()
            .toList();
    // Every workload gets the log of one pod before any gets that of a second.
    return IntStream.range(0, PODS_OF_ONE)
        .boxed()
        .flatMap(turn -> wanted.stream().flatMap(one -> worstFirst(one).skip(turn).limit(1)))
        .flatMap(pod -> pod.containers().stream().flatMap(container -> logs(pod, container)));
  }

  private Stream<Pod> worstFirst(Workload workload) {
    return Stream.concat(situation.failing(workload).stream(), workload.live().stream()).distinct();
  }

  private Stream<Read> logs(Pod pod, Container container) {
    boolean nodeIsDown =
        situation.cluster().node(pod).stream()
            .anyMatch(node -> node.condition("Ready", "True").isEmpty());
    if (container.completed()
        || (!container.running() && container.end().isEmpty())
        || nodeIsDown) {
      return Stream.empty();
    }
    return needsPreviousLog(pod, container)
        ? Stream.of(pod.log(container, false), pod.log(container, true))
        : Stream.of(pod.log(container, false));
  }

  /** Until a container runs again, its present log is that of the run that ended. */
  private boolean needsPreviousLog(Pod pod, Container container) {
    if (container.running()) {
      return container.restarts() > 0 && situation.within(Duration.ofHours(1), container.ended());
    }
    return situation.cluster().restartedWhileRead(pod, container);
  }

  /** What only matters for a workload that shows a failure. */
  private void around(Workload workload) {
    List<Pod> failing = situation.failing(workload);
    List<ErrorLine> errors = situation.errors(workload);
    String namespace = workload.namespace();
    boolean refused = Refusal.of(situation, workload).isPresent();
    if (!errors.isEmpty()) {
      situation.calls(workload).stream()
          .filter(call -> call.failsWith(ErrorKind.TLS) || call.failsWith(ErrorKind.CREDENTIALS))
          .flatMap(call -> situation.backends(call).stream())
          .forEach(this::secrets);
    }
    if (failing.isEmpty()
        && errors.isEmpty()
        && !workload.lacksPods()
        && !refused
        && workload.pods().stream().allMatch(Pod::live)) {
      return;
    }
    nodes(Stream.concat(failing.stream(), workload.pods().stream().filter(pod -> !pod.live())));
    if (!failing.isEmpty() || !errors.isEmpty()) {
      secrets(workload);
    }
    if (failing.stream().anyMatch(pod -> pod.node().isEmpty())) {
      all("Node", "");
      volumes(namespace);
    }
    if (refused || failing.stream().anyMatch(pod -> pod.worst().outOfMemory())) {
      List.of("ResourceQuota", "LimitRange").forEach(kind -> all(kind, namespace));
      List.of("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration")
          .forEach(kind -> all(kind, ""));
    }
    if (errors.stream().anyMatch(error -> error.kind() == ErrorKind.FORBIDDEN)) {
      List.of("Role", "RoleBinding").forEach(kind -> all(kind, namespace));
    }
  }

  private void secrets(Workload workload) {
    Stream<String> names = PodSetting.secrets(workload).stream().map(id -> id.split("/", 2)[1]);
    byName("Secret", workload.namespace(), names);
  }

  private void volumes(String namespace) {
    all("PersistentVolumeClaim", namespace);
    all("StorageClass", "");
    Cluster cluster = situation.cluster();
    List<ApiObject> claims = cluster.all("PersistentVolumeClaim", namespace).toList();
    if (claims.stream().anyMatch(claim -> !claim.text("/status/phase").equals("Bound"))
        || cluster
            .all("ResourceQuota", namespace)
            .anyMatch(quota -> quota.at("/spec/hard").has("requests.storage"))) {
      all("PersistentVolume", "");
    }
    Set<String> waiting =
        situation.workloads().stream()
            .flatMap(one -> one.live().stream())
            .filter(pod -> pod.node().isEmpty())
            .flatMap(Pod::claimNames)
            .collect(Collectors.toSet());
    Stream<ApiObject> needed = claims.stream().filter(claim -> waiting.contains(claim.name()));
    byName("PersistentVolume", "", needed.map(claim -> claim.text("/spec/volumeName")));
  }

  /** The cluster's DNS, once a name has not been found or a request has timed out. */
  private void names() {
    if (situation.examined().stream()
        .flatMap(one -> situation.errors(one).stream())
        .anyMatch(error -> error.kind() == ErrorKind.NAME || error.kind() == ErrorKind.TIMEOUT)) {
      reads.add(new Read.One("Service", ClusterNames.NAMESPACE, ClusterNames.SERVICE));
      reads.add(new Read.One("ConfigMap", ClusterNames.NAMESPACE, ClusterNames.COREDNS));
      reads.add(new Read.One("Deployment", ClusterNames.NAMESPACE, ClusterNames.COREDNS));
      // Their labels say whether they use that CoreDNS at all.
      nodes(
          situation.examined().stream()
              .filter(one -> !situation.errors(one).isEmpty())
              .flatMap(one -> one.live().stream()));
    }
  }

  /** Whether the pods that a budget holds are on cordoned nodes. */
  private void budgets() {
    nodes(
        situation.examined().stream()
            .filter(one -> !BudgetBlocksDrain.blocking(situation.cluster(), one).isEmpty())
            .flatMap(one -> one.ready().stream()));
  }

  private void nodes(Stream<Pod> pods) {
    byName("Node", "", pods.map(Pod::node));
  }

  private void applications() {
    situation.path().stream()
        .flatMap(one -> ArgoSyncs.application(one.resource()).stream())
        .distinct()
        .limit(BY_NAME)
        .forEach(reads::add);
  }

  private void all(String kind, String namespace) {
    reads.add(new Read.All(kind, namespace));
  }

  private void byName(String kind, String namespace, Stream<String> names) {
    names
        .filter(name -> !name.isEmpty())
        .distinct()
        .limit(BY_NAME)
        .forEach(name -> reads.add(new Read.One(kind, namespace, name)));
  }
}
