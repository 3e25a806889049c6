package dev.tasuki.e2e.containers;

import static dev.tasuki.e2e.containers.InstallShell.command;
import static dev.tasuki.e2e.containers.InstallShell.log;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.e2e.TraceReceiver;
import dev.tasuki.e2e.console.FirstPage;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new user types the commands of the install page. The cluster has real kubelets, Prometheus and
 * Alertmanager, and two workloads whose latest release crashes.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.IN_CLUSTER)
final class FirstFindingIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String API =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        strategy: { type: Recreate }
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 1
            containers: [{ name: api, image: "127.0.0.1:5000/app:%s", command: [sh, -c, "%s"] }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec: { selector: { app: api }, ports: [{ port: 8080 }] }
      """;
  private static final String STORAGE =
      """
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: usual, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
      provisioner: kubernetes.io/no-provisioner
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: usual }
      spec:
        storageClassName: usual
        accessModes: [ReadWriteOnce]
        capacity: { storage: 10Gi }
        local: { path: /mnt/state/volumes/usual }
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: Exists }] }] } }
      """;

  @TempDir private static Path folder;
  @AutoClose private static ContainerCluster cluster;
  private static Kubectl kubectl;
  private static Path release;

  private InstallShell shell;
  private String site;

  @BeforeAll
  static void breakTwoWorkloads() throws IOException {
    cluster = NeedsContainers.cluster(folder);
    kubectl = cluster.kubectl();
    List<String> namespaces = List.of("shop", "books");
    namespaces.forEach(name ->
        kubectl.apply(
            name, API.formatted("v1", "mkdir /w; echo ok 1 >/w/metrics; httpd -f -p 8080 -h /w")));
    release = InstallShell.unpack(folder);
    namespaces.forEach(name -> kubectl.awaitCondition(name, "deployment/api", "Available"));
    namespaces.forEach(name ->
        kubectl.apply(
            name,
            API.formatted("v2", "echo 'panic: the setting TAX_RATE is missing' >&2; exit 2")));
    AlertingPod.start(
        kubectl,
        namespaces,
        "deployment",
        List.of("{ alert: ApiDown, expr: up == 0, for: 6s, labels: { severity: warning } }"));
  }

  @BeforeEach
  void provideAShell() {
    shell = new InstallShell(folder, release, kubectl);
    site = shell.site();
  }

  @Test
  void onALaptopThreeCommandsShowTheFindingAndOneMoreAllowsItsFix() throws IOException {
    Path here = Files.createDirectory(folder.resolve("laptop"));

    List<String> commands = command("tasuki init").lines().toList();
    System.out.println(shell.type(here, commands.getFirst() + " --yes"));

    TraceReceiver traces = new TraceReceiver();
    Files.writeString(here.resolve("tasuki.yml"), traces.settings(here), StandardOpenOption.APPEND);
    ChildProcess first = shell.start(here, commands.get(1), "Tasuki runs at");
    try (traces) {
      FirstPage page = new FirstPage(site, shell.type(here, commands.getLast()));
      assertThat(page.awaitRow("books/Deployment/api", "crashes")).contains("ApiDown");
      assertThat(shell.type(here, "tasuki runs")).doesNotContain("Watchdog");
      assertThePostedAlertJoinsItsRun(here);
      assertThat(shell.type(here, "curl -s localhost:$TASUKI_WORKER_MANAGEMENT_PORT/metrics"))
          .containsPattern("tasuki_alert_to_finding_seconds_count [1-9]")
          .contains("tasuki_alert_to_recovery_seconds_count 0");

      shell.allow(here, first);
      String fix = page.openFix("books/Deployment/api");
      first.kill();
      ChildProcess second = shell.start(here, commands.get(1), "Tasuki runs at");
      try {
        page.approve(fix);
        awaitTheEarlierRelease("books");
        assertThat(traces.awaitPathToAChange())
            .extracting(Span::getName)
            .startsWith("alert ApiDown", "workload-diagnose", "workload-diagnose");
      } finally {
        second.stop(PATIENCE);
      }
    } finally {
      first.stop(PATIENCE);
    }
    assertThat(changesBy("tasuki-server")).containsOnly("patch books/deployments");
  }

  @Test
  void inTheClusterOneCommandShowsTheFindingAndAKilledPodLosesNothing() throws IOException {
    Path temporal = release.resolve("lib/temporal");
    Files.copy(
        temporal.toRealPath(),
        temporal,
        StandardCopyOption.REPLACE_EXISTING,
        StandardCopyOption.COPY_ATTRIBUTES);
    HelmRelease.pushImage(cluster, release, "tasuki:" + Release.VERSION);
    cluster.node("n1").run("mkdir", "-p", "/mnt/state/volumes/usual").ofSuccess();
    kubectl.apply("", STORAGE);
    assertThat(
            MarkdownPage.of("README.md")
                .text()
                .replace("registry.example.com/ops", ImageRegistry.ADDRESS))
        .contains(command("helm install"), command("helm upgrade"));
    long began = System.nanoTime();

    String notes = shell.type(release, command("helm install"));

    System.out.println(notes + "ready after " + Duration.ofNanos(System.nanoTime() - began));
    assertThat(notes).contains(command("port-forward"), "set trial.alertSecret");
    try (ChildProcess open = openConsole()) {
      assertThat(new FirstPage(site, log(open)).awaitRow("shop/Deployment/api", "crashes"))
          .contains("trial.allow={workload-fixes}");
    }
    System.out.println("the finding after " + Duration.ofNanos(System.nanoTime() - began));
    assertThat(changesBy("tasuki")).isEmpty();

    System.out.println(shell.type(release, command("helm upgrade")));
    String fix;
    try (ChildProcess open = openConsole()) {
      FirstPage page = new FirstPage(site, log(open));

      fix = page.openFix("shop/Deployment/api");
    }
    kubectl.run("--namespace=tasuki", "delete", "pods", "--all", "--grace-period=1");
    kubectl.run(
        "--namespace=tasuki", "wait", "pods", "--all", "--for=condition=Ready", "--timeout=5m");
    try (ChildProcess open = openConsole()) {
      new FirstPage(site, log(open)).approve(fix);
      awaitTheEarlierRelease("shop");
    }
    assertThat(changesBy("tasuki")).isEmpty();
    assertThat(changesBy("tasuki-changes")).containsOnly("patch shop/deployments");
    RunningTrial trial = new RunningTrial(kubectl, command -> shell.type(release, command));
    trial.assertItReloadsItsRunbooks();
    trial.assertItMovesToAnotherTemporal();
  }

  @AfterAll
  static void printPodsAndLogs() {
    System.out.println(
        ProgramOutput.of(kubectl.command("get", "pods,events", "--namespace=tasuki")).text());
    System.out.println(
        ProgramOutput.of(
                kubectl.command(
                    "logs",
                    "deployment/tasuki",
                    "--namespace=tasuki",
                    "--all-containers",
                    "--tail=60"))
            .text());
  }

  private void assertThePostedAlertJoinsItsRun(Path here) throws IOException {
    String listed =
        kubectl.run(
            "get",
            "--raw=/api/v1/namespaces/monitoring/services/stack-alertmanager:9093/proxy/api/v2/alerts?filter=namespace%3Dbooks");
    ObjectNode alert = (ObjectNode) Json.read(listed, JsonNode.class).get(0);
    alert.put("status", "firing");
    Files.writeString(
        here.resolve("post.json"), Json.write(Map.of("version", "4", "alerts", List.of(alert))));
    String before = shell.type(here, "tasuki runs -o json");

    String answer =
        shell.type(
            here,
            "curl -s %s/alerts/main -H \"Authorization: Bearer $(cat secrets/alerts.main.token)\" -d @post.json"
                .formatted(site));

    assertThat(Json.read(answer, JsonNode.class).findValuesAsText("id"))
        .as(answer)
        .isNotEmpty()
        .allMatch(before::contains);
  }

  private static void awaitTheEarlierRelease(String namespace) {
    kubectl.await(
        namespace,
        "deployment/api",
        it ->
            it.at("/spec/template/spec/containers/0/image").asText().endsWith(":v1")
                && it.at("/status/readyReplicas").asInt() == 1);
  }

  /** By the API server's audit log. Asking what one may do changes nothing. */
  private static List<String> changesBy(String account) throws IOException {
    return Files.readAllLines(folder.resolve("cluster/logs/audit.log")).stream()
        .map(line -> Json.read(line, JsonNode.class))
        .filter(event ->
            event.at("/user/username").asText().equals("system:serviceaccount:tasuki:" + account))
        .filter(event -> !event.at("/objectRef/resource").asText().startsWith("selfsubject"))
        .map(event ->
            "%s %s/%s"
                .formatted(
                    event.path("verb").asText(),
                    event.at("/objectRef/namespace").asText(),
                    event.at("/objectRef/resource").asText()))
        .toList();
  }

  private ChildProcess openConsole() {
    return shell.start(
        release,
        command("port-forward")
            .replace("&& kubectl", "&& exec kubectl")
            .replace(" 8080", " " + shell.port() + ":8080"),
        "Forwarding from");
  }
}
