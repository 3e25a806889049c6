package dev.tasuki.bench;

import static java.util.Objects.requireNonNull;

import dev.tasuki.activities.diagnosis.Gatherer;
import dev.tasuki.activities.kubernetes.access.UserKubeconfig;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.controlplane.RealCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * From an alert about a namespace of 50 workloads to the end of {@code workload-diagnose} with its
 * finding: first alone, then among 5,000 more pods. Starter and worker are processes.
 */
final class AlertToFinding {
  private static final String RUNBOOK = "workload-diagnose";
  private static final String NAMESPACE = "diagnosed";
  private static final String CLAIM = "absent-claim";
  private static final int WORKLOADS = 50;
  private static final int NAMESPACES = 200;
  private static final int PODS = 5_000;
  private static final int AT_ONCE = 16;
  private static final int WARM = 2;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private record Phase(Measurements millis, int reads, long megabytes, double load) {
    String row(String name) {
      return "| %s | %s | %d | %d | %.1f |\n"
          .formatted(name, millis.whole(), reads, megabytes, load);
    }
  }

  private final Sandbox sandbox;
  private final KubernetesClient client;
  private int alerts;

  private AlertToFinding(Sandbox sandbox, KubernetesClient client) {
    this.sandbox = sandbox;
    this.client = client;
  }

  /** Starts the applications of the sandbox, and measures. */
  static String table(Sandbox sandbox, int rounds) throws IOException {
    sandbox.configure(yaml ->
        yaml.replace("shipped: [node-replace]", "shipped: [" + RUNBOOK + "]")
            + "storms: { runs-per-hour: 100, loop-after: 20, settle: 0s }\n");
    if (sandbox.kubernetes() instanceof RealCluster cluster) {
      Library library = Library.shipped();
      cluster.allow(ClusterRoles.of(requireNonNull(library.runbooks().get(RUNBOOK)).calls()));
    }
    UserKubeconfig kubeconfig =
        new UserKubeconfig(
            Optional.of(sandbox.kubectl().orElseThrow().kubeconfig()), Optional.empty(), Map.of());
    try (KubernetesClient client = kubeconfig.connect()) {
      AlertToFinding bench = new AlertToFinding(sandbox, client);
      bench.apply(1, _ -> namespace(NAMESPACE));
      bench.apply(WORKLOADS, AlertToFinding::workload);
      sandbox.startApplications();
      bench.awaitWorkloads();
      Phase alone = bench.measure(rounds);
      bench.apply(NAMESPACES, number -> namespace("many-" + number));
      bench.apply(PODS, AlertToFinding::pod);
      Phase among = bench.measure(rounds);
      return "| 50 workloads | alert to finding, ms | reads | worker, resident MB | load |\n"
          + "| --- | --- | --- | --- | --- |\n"
          + alone.row("alone")
          + among.row("among 5,000 pods")
          + "| difference | × %.2f | %+d | %+d | |\n"
              .formatted(
                  among.millis().median() / alone.millis().median(),
                  among.reads() - alone.reads(),
                  among.megabytes() - alone.megabytes());
    }
  }

  private Phase measure(int rounds) {
    List<Double> times = IntStream.range(0, WARM + rounds).mapToObj(_ -> once()).toList();
    long resident =
        sandbox.processes().stream()
            .filter(process -> process.log().getFileName().toString().startsWith("worker"))
            .map(ChildProcess::residentBytes)
            .findFirst()
            .orElseThrow();
    Snapshot snapshot =
        new Gatherer(client, InstantSource.system())
            .gather(new Diagnose.Input(NAMESPACE, "", Duration.ofHours(2)));
    return new Phase(
        Measurements.of(times.subList(WARM, times.size())),
        snapshot.answered().size() + snapshot.unread().size(),
        resident / 1_000_000,
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
  }

  /** Milliseconds. The alert names no workload, so the whole namespace is examined. */
  private double once() {
    Instant posted = Instant.now();
    String alert =
        """
        {"version": "4", "status": "firing", "alerts": [{"status": "firing", "startsAt": "%s",
          "fingerprint": "%016x", "annotations": {}, "labels": {"severity": "warning",
          "alertname": "KubePdbNotEnoughHealthyPods", "cluster": "%s", "namespace": "%s"}}]}
        """
            .formatted(posted, ++alerts, sandbox.clusterName(), NAMESPACE);
    String run = sandbox.sendAlert(alert).runs().getFirst();
    if (!Await.until(PATIENCE, () -> view(run).state().ended())
        || !view(run).result().english().contains(CLAIM)) {
      throw new IllegalStateException(
          run + " has not named the cause: " + view(run).progress().now());
    }
    return Duration.between(posted, view(run).progress().ended().orElseThrow()).toNanos() / 1e6;
  }

  private RunView view(String run) {
    return sandbox.api().run(run, sandbox.person("hanako")).view();
  }

  private void awaitWorkloads() {
    if (!Await.until(PATIENCE, () -> running() == WORKLOADS - 1)) {
      throw new IllegalStateException("only " + running() + " pods run in " + NAMESPACE);
    }
  }

  private int running() {
    return client
        .pods()
        .inNamespace(NAMESPACE)
        .withField("status.phase", "Running")
        .list()
        .getItems()
        .size();
  }

  private void apply(int count, IntFunction<String> yaml) {
    try (ExecutorService makers = Executors.newFixedThreadPool(AT_ONCE)) {
      IntStream.range(0, count)
          .mapToObj(number -> CompletableFuture.runAsync(() -> apply(yaml.apply(number)), makers))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private void apply(String yaml) {
    for (String object : yaml.split("---\n", -1)) {
      var _ = client.resource(object).serverSideApply();
    }
  }

  private static String namespace(String name) {
    return """
    apiVersion: v1
    kind: Namespace
    metadata: { name: %1$s }
    ---
    apiVersion: v1
    kind: ServiceAccount
    metadata: { name: default, namespace: %1$s }
    """
        .formatted(name);
  }

  /** Each calls the next. The last mounts a claim that does not exist, which ends the run. */
  private static String workload(int number) {
    String volumes =
        number == WORKLOADS - 1
            ? "[{ name: data, persistentVolumeClaim: { claimName: " + CLAIM + " } }]"
            : "[]";
    return """
    apiVersion: v1
    kind: Service
    metadata: { name: app-%2$d, namespace: %1$s }
    spec: { selector: { app: app-%2$d }, ports: [{ port: 8080 }] }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: app-%2$d, namespace: %1$s }
    spec:
      selector: { matchLabels: { app: app-%2$d } }
      template:
        metadata: { labels: { app: app-%2$d } }
        spec:
          volumes: %4$s
          containers:
            - name: main
              image: registry.example/app:1
              ports: [{ containerPort: 8080 }]
              env: [{ name: NEXT_URL, value: "http://app-%3$d:8080" }]
    """
        .formatted(NAMESPACE, number, (number + 1) % WORKLOADS, volumes);
  }

  /** Nobody binds it to a node, so that it only has to be stored. */
  private static String pod(int number) {
    return """
    apiVersion: v1
    kind: Pod
    metadata: { name: many-%d, namespace: many-%d }
    spec: { schedulerName: nobody, containers: [{ name: main, image: "registry.example/app:1" }] }
    """
        .formatted(number, number % NAMESPACES);
  }
}
