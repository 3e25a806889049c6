package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.e2e.OnlyInKillMatrix;
import dev.tasuki.e2e.TraceReceiver;
import dev.tasuki.e2e.console.FirstPage;
import dev.tasuki.harness.TestTools;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.sandbox.process.Await;
import dev.tasuki.sandbox.process.ChildProcess;
import dev.tasuki.sandbox.process.ProgramOutput;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.json.Json;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new user types the commands of the install page. The cluster has real kubelets, Prometheus and
 * Alertmanager, and two workloads whose latest release crashes.
 */
@OnlyInKillMatrix
@ExtendWith(NeedsContainers.class)
final class FirstFindingIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final MarkdownPage PAGE = MarkdownPage.of("docs/start/install.md");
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

  private final int port = Ports.free();
  private final String site = "http://localhost:" + port;
  private final SortedMap<String, String> variables = new TreeMap<>();

  @BeforeAll
  static void breakTwoWorkloads() throws IOException {
    cluster = NeedsContainers.cluster(folder);
    kubectl = cluster.kubectl();
    List<String> namespaces = List.of("shop", "books");
    namespaces.forEach(
        name ->
            kubectl.apply(
                name,
                API.formatted("v1", "mkdir /w; echo ok 1 >/w/metrics; httpd -f -p 8080 -h /w")));
    release = HelmRelease.unpack(folder);
    Files.createSymbolicLink(
        release.resolve("lib/temporal"), TestTools.fetchEmbeddedTemporal(NeedsContainers.TOOLS));
    namespaces.forEach(name -> kubectl.awaitCondition(name, "deployment/api", "Available"));
    namespaces.forEach(
        name ->
            kubectl.apply(
                name,
                API.formatted("v2", "echo 'panic: the setting TAX_RATE is missing' >&2; exit 2")));
    Path alertmanager = NeedsContainers.TOOLS.fetchAlertmanager().toRealPath();
    kubectl.apply(
        "monitoring",
        MeteredShops.manifest("alerting", "")
            .replace(
                "<prometheus>", NeedsContainers.TOOLS.fetchPrometheus().prometheus().toString())
            .replace("<alertmanager-folder>", alertmanager.resolve("../..").normalize().toString())
            .replace("<alertmanager>", alertmanager.getFileName().toString()));
    kubectl.awaitCondition("monitoring", "pod/alerting", "Ready");
  }

  @BeforeEach
  void provideAShell() {
    variables.putAll(
        Map.of(
            "KUBECONFIG", kubectl.kubeconfig().toString(),
            "HOME", folder.resolve("home").toString(),
            "JAVA_HOME", System.getProperty("java.home"),
            "PATH",
                Stream.of(
                        release.resolve("bin"),
                        kubectl.program().getParent(),
                        TestTools.fetchHelm(NeedsContainers.TOOLS).getParent(),
                        System.getenv("PATH"))
                    .map(Object::toString)
                    .collect(Collectors.joining(":"))));
  }

  @Test
  void onALaptopThreeCommandsShowTheFindingAndOneMoreAllowsItsFix() throws IOException {
    Path here = Files.createDirectory(folder.resolve("laptop"));
    variables.putAll(
        Map.of(
            "TASUKI_STARTER_PORT",
            "" + port,
            "TASUKI_SERVER",
            site,
            "TASUKI_STARTER_MANAGEMENT_PORT",
            "" + Ports.free(),
            "TASUKI_WORKER_MANAGEMENT_PORT",
            "" + Ports.free(),
            "TASUKI_TEMPORAL_ADDRESS",
            "127.0.0.1:" + Ports.free()));
    List<String> commands = command("tasuki init").lines().toList();
    System.out.println(type(here, commands.getFirst() + " --yes"));

    TraceReceiver traces = new TraceReceiver();
    Files.writeString(here.resolve("tasuki.yml"), traces.settings(here), StandardOpenOption.APPEND);
    ChildProcess first = start(here, commands.get(1), "Tasuki runs at");
    try (traces) {
      FirstPage page = new FirstPage(site, type(here, commands.getLast()));
      assertThat(page.awaitRow("books/Deployment/api", "crashes")).contains("ApiDown");
      assertThat(type(here, "tasuki runs")).doesNotContain("Watchdog");
      assertThePostedAlertJoinsItsRun(here);
      assertThat(type(here, "curl -s localhost:$TASUKI_WORKER_MANAGEMENT_PORT/metrics"))
          .containsPattern("tasuki_alert_to_finding_seconds_count [1-9]")
          .contains("tasuki_alert_to_recovery_seconds_count 0");

      System.out.println(type(here, command("tasuki allow") + " --yes"));
      assertThat(Await.until(PATIENCE, () -> log(first).split("Tasuki runs at", -1).length == 3))
          .as(() -> log(first))
          .isTrue();
      String fix = page.openFix("books/Deployment/api");
      first.kill();
      ChildProcess second = start(here, commands.get(1), "Tasuki runs at");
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

    String notes = type(release, command("helm install"));

    System.out.println(notes + "ready after " + Duration.ofNanos(System.nanoTime() - began));
    assertThat(notes).contains(command("port-forward"), "set trial.alertSecret");
    try (ChildProcess open = openConsole()) {
      System.out.println(new FirstPage(site, log(open)).awaitRow("shop/Deployment/api", "crashes"));
    }
    System.out.println("the finding after " + Duration.ofNanos(System.nanoTime() - began));
    assertThat(changesBy("tasuki")).isEmpty();

    System.out.println(type(release, command("helm upgrade")));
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
    RunningTrial trial = new RunningTrial(kubectl, command -> type(release, command));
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
    String before = type(here, "tasuki runs -o json");

    String answer =
        type(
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
        .filter(
            event ->
                event
                    .at("/user/username")
                    .asText()
                    .equals("system:serviceaccount:tasuki:" + account))
        .filter(event -> !event.at("/objectRef/resource").asText().startsWith("selfsubject"))
        .map(
            event ->
                "%s %s/%s"
                    .formatted(
                        event.path("verb").asText(),
                        event.at("/objectRef/namespace").asText(),
                        event.at("/objectRef/resource").asText()))
        .toList();
  }

  private ChildProcess openConsole() {
    return start(
        release,
        command("port-forward")
            .replace("&& kubectl", "&& exec kubectl")
            .replace(" 8080", " " + port + ":8080"),
        "Forwarding from");
  }

  private static String command(String part) {
    return PAGE.blocks("sh").stream()
        .filter(block -> block.contains(part))
        .findFirst()
        .orElseThrow()
        .strip()
        .replace("registry.example.com/ops", ImageRegistry.ADDRESS);
  }

  private String type(Path where, String command) {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", command).directory(where.toFile());
    shell.environment().putAll(variables);
    return ProgramOutput.of(shell).ofSuccess();
  }

  private ChildProcess start(Path where, String command, String saysWhenReady) {
    String line = "cd \"$0\"; " + (command.contains("exec ") ? "" : "exec ") + command;
    ChildProcess process =
        ChildProcess.start(
            new ChildProcess.Launch(
                command,
                List.of("sh", "-ec", line, where.toString()),
                variables,
                folder.resolve(UUID.randomUUID() + ".log")));
    return process.awaitReady(PATIENCE, () -> log(process).contains(saysWhenReady));
  }

  private static String log(ChildProcess process) {
    try {
      return Files.readString(process.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
