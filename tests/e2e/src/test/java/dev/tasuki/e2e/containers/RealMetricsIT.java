package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.console.RecoveryPage;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.scenario.OnCallResponders;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Faults that only metrics show, on real kubelets that a real Prometheus scrapes. The shops run
 * side by side. The last snapshot of each is left in {@code target/metered}.
 */
@ExtendWith(NeedsContainers.class)
@OnlyInLongSuite
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.METRICS)
final class RealMetricsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(6);
  private static final Path SNAPSHOTS = NeedsContainers.HOME.resolve("tests/e2e/target/metered");
  private static final int SCRAPES_IN_A_MINUTE = 12;

  private static final Shop THROTTLED =
      new Shop("throttled", "100m", "visitors=8", "visitors=8&api-work=14");

  /**
   * Its alert fires with or without the throttling, so only the expression shows that a fix is in
   * vain.
   */
  private static final Shop ALWAYS_SLOW =
      new Shop(
          "always-slow",
          "100m",
          "visitors=8&stock-wait=600",
          "visitors=8&stock-wait=600&api-work=14");

  private static final Shop SLOW =
      new Shop("slow-stock", "visitors=4", "visitors=4&stock-wait=300");
  private static final Shop SURGE =
      new Shop("surge", "visitors=4&api-lock=60", "visitors=24&api-lock=60");
  private static final Shop LEAK = new Shop("leak", "visitors=4");
  private static final Shop FILLING =
      new Shop("filling", "visitors=4", "visitors=4&stock-write=64");
  private static final Shop RELEASED = new Shop("good-release", "visitors=4&stock-write=1");
  private static final Shop BUSIER =
      new Shop("ordinary-rise", "visitors=4&api-lock=60", "visitors=8&api-lock=60");
  private static final Shop UNCHANGED = new Shop("unchanged", "visitors=4&api-work=10");
  private static final List<Shop> ALL =
      List.of(THROTTLED, ALWAYS_SLOW, SLOW, SURGE, LEAK, FILLING, RELEASED, BUSIER, UNCHANGED);

  private static final Set<Shop> FAULTY = new HashSet<>();

  @TempDir private static Path folder;
  @AutoClose private static ScenarioSandbox tasuki;
  @AutoClose private static ChildProcess proxy;
  private static MeteredShops shops;
  private static Kubectl kubectl;
  private static int proxyPort;

  /** A namespace, the CPU limit of its api, and what its visitors send at first and later. */
  private record Shop(String name, String cpu, String usual, String later) {
    Shop(String name, String usual, String later) {
      this(name, "500m", usual, later);
    }

    Shop(String name, String always) {
      this(name, always, always);
    }
  }

  @BeforeAll
  static void open() throws IOException {
    Files.createDirectories(SNAPSHOTS);
    tasuki = new ScenarioSandbox(NeedsContainers.sandboxOptions(folder), false);
    shops = new MeteredShops(ContainerCluster.of(tasuki.sandbox().kubernetes()));
    kubectl = shops.kubectl();
    kubectl.run("delete", "namespace", "shop", "--wait=false");
    shops.monitor(ALL.stream().map(Shop::name).toList());
    List<String> nodes = shops.nodes();
    for (Shop shop : ALL) {
      shops.open(
          shop.name(),
          shop.equals(UNCHANGED) ? nodes.getLast() : nodes.get(ALL.indexOf(shop) % 2),
          shop.cpu());
    }
    for (Shop shop : ALL) {
      kubectl.awaitCondition(shop.name(), "deployment/api", "Available");
      kubectl.awaitCondition(shop.name(), "deployment/stock", "Available");
      shops.visit(shop.name(), shop.usual());
    }
    CompletableFuture<?> usualTime =
        CompletableFuture.runAsync(
            () -> shops.awaitScrapes(2 * SCRAPES_IN_A_MINUTE), Thread::startVirtualThread);
    proxyPort = Ports.free();
    String prometheus = "http://127.0.0.1:" + proxyPort + MeteredShops.PROMETHEUS;
    proxy =
        ChildProcess.start(
            new ChildProcess.Launch(
                "kubectl proxy",
                kubectl.command("proxy", "--port=" + proxyPort),
                new TreeMap<>(),
                folder.resolve("proxy.log")));
    proxy.awaitReady(PATIENCE, () -> Http.ok(prometheus + "/-/ready"));
    startTasuki(prometheus);
    usualTime.join();

    Stream.of(FILLING, BUSIER).forEach(shop -> shops.visit(shop.name(), shop.later()));
    shops.release(LEAK.name(), Map.of("SESSION_KIB", "96"));
    shops.release(RELEASED.name(), Map.of());
  }

  private static void startTasuki(String prometheus) throws IOException {
    tasuki.sandbox().aws().play(Situation.defaults("/aws").toPrettyString());
    tasuki.adjust(settings -> {
      settings.withObject("/console").put("enabled", true);
      settings.withObject("/systems/metrics").put("kind", "prometheus").put("url", prometheus);
      ObjectNode runbook = settings.withObject("/runbook-settings/workload-diagnose");
      runbook.withObject("/parameters").put("steady", "30s");
      runbook.withObject("/triggers").put("start", "execute");
      return settings;
    });
    tasuki.startApplications();
  }

  @Test
  @Order(1)
  void aGoodReleaseAnOrdinaryRiseAndARestartOfPrometheusRaiseNothing() {
    for (int look = 0; look < 4; look++) {
      if (look == 1) {
        shops.restartPrometheus();
      }
      shops.awaitScrapes(6);
      Stream.of(RELEASED, BUSIER, UNCHANGED)
          .map(shop -> Await.beside(() -> assertHealthy(shop)))
          .toList()
          .forEach(Await::result);
    }
  }

  /**
   * The sudden faults begin only here: after ten minutes, a rise needs a longer past than these
   * shops have.
   */
  @Test
  @Order(2)
  void eachFaultIsNamedAlone() {
    remove(RELEASED, BUSIER);
    begin(THROTTLED, ALWAYS_SLOW, SLOW, SURGE);

    assertThat(
            Stream.of(THROTTLED, SLOW, SURGE, LEAK, FILLING)
                .map(shop -> Await.beside(() -> awaitCauses(shop, shop.name())))
                .toList()
                .stream()
                .map(Await::result))
        .containsExactly(
            List.of("cpu-throttled Deployment/api raise-cpu"),
            List.of("slow Deployment/stock manual"),
            List.of("traffic Deployment/api set-field"),
            List.of("memory-leak Deployment/api roll-back"),
            List.of("volume-filling PersistentVolumeClaim/data grow-volume"));
  }

  @Test
  @Order(3)
  void theRunOfAnAlertIsDoneOnlyIfItsExpressionBecomesFalse() throws IOException {
    remove(SLOW, SURGE, LEAK, FILLING);
    begin(THROTTLED, ALWAYS_SLOW);
    RunView helped;
    RunView inVain;
    try (var delivery = new AlertmanagerRoute(tasuki.sandbox(), folder);
        var _ = alerting(delivery, THROTTLED, ALWAYS_SLOW)) {
      CompletableFuture<RunView> other = Await.beside(() -> runOfItsAlert(delivery, ALWAYS_SLOW));
      helped = runOfItsAlert(delivery, THROTTLED);
      inVain = Await.result(other);
      assertThat(delivery.toPeople()).containsExactly("HighRequestLatency");
    }

    assertThat(helped.state()).as(helped.progress().now()).isEqualTo(RunState.DONE);
    assertThat(helped.results().verified()).as(helped.progress().now()).contains(true);
    assertThat(helped.progress().now()).contains("HighRequestLatency");
    assertThat(shops.alert(THROTTLED.name())).isEmpty();
    RecoveryPage.assertShowsTheRecovery(
        tasuki.sandbox(), helped.id(), SNAPSHOTS.resolve("recovery.png"));

    assertThat(inVain.state()).as(inVain.progress().now()).isEqualTo(RunState.HANDED_OVER);
    assertThat(inVain.progress().now()).contains("did not remove the harm", "HighRequestLatency");
    assertThat(shops.alert(ALWAYS_SLOW.name())).isPresent();
  }

  /** It comes last, since it takes the processors of both nodes. */
  @Test
  @Order(4)
  void aNoisyNeighbourIsNamed() {
    remove(THROTTLED, ALWAYS_SLOW);
    kubectl.apply(
        "reports",
        """
        apiVersion: v1
        kind: Pod
        metadata: { name: yearly }
        spec:
          nodeName: %s
          containers:
            - name: sums
              image: 127.0.0.1:5000/tools:1
              command: [sh, -c, 'for i in $(seq $((2 * $(nproc)))); do while :; do :; done & done; wait']
              resources: { requests: { cpu: 1 } }
        """
            .formatted(shops.nodes().getLast()));

    shops.awaitScrapes(SCRAPES_IN_A_MINUTE + 4);

    assertThat(awaitCauses(UNCHANGED, "neighbour"))
        .containsExactly("noisy-neighbour Pod/yearly manual");
  }

  /**
   * Pods cannot reach the host, so a Prometheus on the host federates the series of these shops,
   * and has the same rule.
   */
  private static ChildProcess alerting(AlertmanagerRoute delivery, Shop... these)
      throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            kubectl.get("monitoring", "configmap/prometheus").at("/data/rules.yml").asText());
    List<String> series =
        Stream.of(these)
            .map(shop -> "{namespace='%s',deployment='api'}".formatted(shop.name()))
            .toList();
    String settings =
        """
        global: { scrape_interval: 3s, evaluation_interval: 5s }
        rule_files: ["%s"]
        alerting: { alertmanagers: [static_configs: [targets: ["127.0.0.1:%d"]]] }
        scrape_configs:
          - job_name: federate
            honor_labels: true
            metrics_path: "%s/federate"
            params: { "match[]": %s }
            static_configs: [targets: ["127.0.0.1:%d"]]
        """
            .formatted(
                rules, delivery.port(), MeteredShops.PROMETHEUS, Json.write(series), proxyPort);
    return MonitoringServers.prometheus(
        NeedsContainers.TOOLS.fetchPrometheus().prometheus(),
        folder.resolve("prometheus"),
        Ports.free(),
        settings);
  }

  /** Waits for the run that its alert starts, and approves until that ends or is held. */
  private static RunView runOfItsAlert(AlertmanagerRoute delivery, Shop shop) {
    Supplier<List<String>> started =
        () ->
            delivery.runs().stream()
                .filter(id ->
                    tasuki
                        .sandbox()
                        .api()
                        .get("/api/v1/runs/" + id, tasuki.sandbox().person("hanako"))
                        .body()
                        .contains("namespace " + shop.name()))
                .toList();
    var _ = Await.until(PATIENCE, () -> !started.get().isEmpty());
    List<String> runs = started.get();
    assertThat(runs)
        .as("among %s", delivery.runs())
        .singleElement()
        .asString()
        .startsWith("workload-diagnose:");

    OnCallResponders responders = new OnCallResponders(tasuki.sandbox());
    AtomicReference<RunView> last = new AtomicReference<>();
    var _ =
        Await.until(
            PATIENCE,
            () -> {
              Optional<RunView> seen = responders.look(runs.getFirst()).map(RunPage::view);
              seen.ifPresent(last::set);
              seen.ifPresent(run ->
                  run.open().approvals().forEach(gate -> responders.approve(run.id(), gate)));
              return seen.filter(run -> run.state().ended() || !run.open().held().isEmpty())
                  .isPresent();
            });
    RunView run = last.get();
    System.out.println(shop.name() + ": " + run.progress().now());
    assertThat(run.start().mode()).as(run.progress().now()).isEqualTo(Mode.EXECUTE);
    assertThat(run.changes())
        .as(run.progress().now())
        .isNotEmpty()
        .allSatisfy(change -> assertThat(change.approvedBy()).isNotEmpty());
    assertThat(
            kubectl
                .get(shop.name(), "deployment/api")
                .at("/spec/template/spec/containers/0/resources/limits/cpu")
                .asText())
        .isEqualTo("200m");
    return run;
  }

  /**
   * Begins those of their faults that have not begun, and waits until they have lasted long enough
   * to count.
   */
  private static void begin(Shop... these) {
    List<Shop> fresh = Stream.of(these).filter(FAULTY::add).toList();
    fresh.forEach(shop -> shops.visit(shop.name(), shop.later()));
    shops.awaitScrapes(fresh.isEmpty() ? 0 : SCRAPES_IN_A_MINUTE + 4);
  }

  private static Cli.Said assertHealthy(Shop shop) {
    Cli.Said said = diagnose(shop, shop.name());
    assertThat(json(said).path("causes")).as(said.text()).isEmpty();
    assertThat(said.code()).as(said.text()).isZero();
    assertThat(snapshot(shop.name()))
        .as("what was measured")
        .content()
        .contains("\"latency\"", "\"requests\"", "cAdvisor");
    return said;
  }

  /** Those of the first diagnosis that has any, each as its kind, object and fix. */
  private static List<String> awaitCauses(Shop shop, String name) {
    Cli.Said said = diagnose(shop, name);
    for (int look = 0; look < 6 && json(said).path("causes").isEmpty(); look++) {
      shops.awaitScrapes(4);
      said = diagnose(shop, name);
    }
    System.out.println(name + ": " + json(said).at("/finding/en").asText());
    assertThat(said.code()).as(said.text()).isEqualTo(1);
    return json(said)
        .path("causes")
        .valueStream()
        .map(cause ->
            String.join(
                " ",
                cause.path("kind").asText(),
                cause.path("object").asText(),
                cause.at("/fix/action").asText()))
        .toList();
  }

  private static Cli.Said diagnose(Shop shop, String snapshot) {
    return Cli.run(
        List.of(
            "diagnose",
            shop.name(),
            "--json",
            "--kubeconfig=" + kubectl.kubeconfig(),
            "--snapshot=" + snapshot(snapshot)));
  }

  private static Path snapshot(String name) {
    return SNAPSHOTS.resolve(name + ".json");
  }

  private static JsonNode json(Cli.Said said) {
    String text = said.text();
    assertThat(text).contains("{");
    return Json.read(text.substring(text.indexOf('{')), JsonNode.class);
  }

  private static void remove(Shop... these) {
    Stream.of(these)
        .forEach(shop -> kubectl.run("delete", "namespace", shop.name(), "--wait=false"));
  }
}
