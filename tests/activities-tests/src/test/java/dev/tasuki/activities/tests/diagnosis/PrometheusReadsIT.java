package dev.tasuki.activities.tests.diagnosis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.activities.diagnosis.Gatherer;
import dev.tasuki.activities.diagnosis.metrics.MetricSource;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.systems.service.JsonEndpoint;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.diagnosis.Diagnoser;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.PrometheusPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.message.ResourceText;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the series of {@code exporters.txt} from a real Prometheus, and diagnoses without them. */
final class PrometheusReadsIT {
  private static final List<String> LINES =
      ResourceText.of(PrometheusReadsIT.class, "exporters.txt").lines().toList();
  private static final List<String> EXPECTED =
      LINES.stream().filter(line -> line.startsWith("= ")).map(line -> line.substring(2)).toList();
  private static final String POD_SUFFIX = "-5d8f7c9b6d-x2x7k";
  private static final int TOO_MANY = 100_001;
  private static final Instant NOW = Instant.parse("2026-01-01T12:30:00Z");
  private static final int PORT = Ports.free();

  @TempDir static Path folder;
  @AutoClose static @Nullable ChildProcess prometheus;

  @AutoClose private final OnePod cluster = new OnePod();

  @AutoClose
  private final KubernetesClient client =
      new KubernetesClientBuilder()
          .withConfig(new ConfigBuilder(Config.empty()).withMasterUrl(cluster.url()).build())
          .build();

  PrometheusReadsIT() throws IOException {}

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    PrometheusPrograms programs = NeededTool.fetch("Prometheus", ToolsCache::fetchPrometheus).get();
    Stream<String> crowd =
        IntStream.range(0, TOO_MANY)
            .mapToObj(i ->
                "container_cpu_usage_seconds_total{namespace=\"crowded\",pod=\"web\",container=\"main\",id=\"/%d\"} 1 %d"
                    .formatted(i, NOW.getEpochSecond()));
    Stream<String> exporters =
        Stream.concat(
                LINES.stream(),
                Stream.concat(
                    Stream.of(
                        "container_memory_rss{namespace=\"crowded\",pod=\"web\",container=\"main\"} 1"),
                    IntStream.range(0, 200)
                        .mapToObj(
                            "login_seconds_count{namespace=\"own\",pod=\"render-5d8f7c9b6d-x2x7k\",route=\"/login\",user=\"%d\"} +1"
                                ::formatted)))
            .filter(line -> line.contains("{") && !line.startsWith("= "))
            .flatMap(PrometheusReadsIT::samples);
    Path samples =
        Files.writeString(
            folder.resolve("samples"),
            Stream.concat(exporters, crowd).collect(Collectors.joining("\n", "", "\n# EOF\n")));
    Process backfill =
        new ProcessBuilder(
                programs.promtool().toString(),
                "tsdb",
                "create-blocks-from",
                "openmetrics",
                samples.toString(),
                folder.resolve("data").toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(backfill.getInputStream().readAllBytes(), UTF_8);
    assertThat(backfill.waitFor()).as(said).isZero();
    prometheus = MonitoringServers.prometheus(programs.prometheus(), folder, PORT, "{}");
  }

  /** Of the last five minutes, four in a minute. */
  private static Stream<String> samples(String line) {
    String[] parts =
        line.replaceAll("<([-a-z]+)>", "namespace=\"shop\",pod=\"$1" + POD_SUFFIX + "\"")
            .split(" ", -1);
    double value = Double.parseDouble(parts[1]);
    return IntStream.rangeClosed(0, 20)
        .mapToObj(i ->
            "%s %s %d"
                .formatted(
                    parts[0],
                    parts[1].startsWith("+") ? value * 15 * i : value,
                    NOW.getEpochSecond() - 15L * (20 - i)));
  }

  @Test
  void eachRowGivesItsSignalWithTheRightValue() {
    Set<String> all = new TreeSet<>();
    for (MetricRow row : MetricTable.shipped().rows(MetricRow.Api.PROMETHEUS)) {
      List<String> found = read(new MetricTable(List.of(row)));
      assertThat(found).as("%s", row).isNotEmpty();
      all.addAll(found);
    }
    assertThat(all).containsExactlyInAnyOrderElementsOf(EXPECTED);
  }

  @Test
  void ofSeveralRowsForOneSignalTheFirstCounts() {
    Set<String> seen = new HashSet<>();
    List<String> first =
        EXPECTED.stream()
            .filter(line -> seen.add(line.substring(0, line.lastIndexOf(' '))))
            .toList();
    assertThat(read(MetricTable.shipped())).containsExactlyInAnyOrderElementsOf(first);
  }

  @Test
  void singlePodsAreMeasuredOnceHoweverOftenTheyAreScraped() {
    MetricScope scope =
        new MetricScope(
            "shop",
            List.of(),
            new TreeMap<>(Map.of("n1", "10.0.0.1")),
            List.of("plain" + POD_SUFFIX));

    assertThat(read(MetricTable.shipped(), scope))
        .containsExactlyInAnyOrder(
            "cAdvisor cpu Pod/web" + POD_SUFFIX + ":n1 0.5",
            "OpenTelemetry latency Pod/plain" + POD_SUFFIX + " 0.45");
  }

  @Test
  void ownHistogramsAreFoundAndSplitByTheLabelsThatHaveFewValues() {
    MetricScope scope =
        new MetricScope(
            "own",
            List.of("StatefulSet/quotes", "Deployment/render", "Service/render"),
            new TreeMap<>(),
            List.of(),
            Map.of("10.1.0.7", "Deployment/render"));

    assertThat(read(MetricTable.shipped(), scope))
        .map(line -> line.split(" ", 2)[1])
        .containsExactlyInAnyOrder(
            "timed StatefulSet/quotes:quote_latency{buyer=***, path=/quote} 4",
            "time-spent StatefulSet/quotes:quote_latency{buyer=***, path=/quote} 0.5",
            "timed Deployment/render:render_seconds{version=1} 3",
            "timed Deployment/render:render_seconds{version=2} 1",
            "timed Deployment/render:login_seconds{route=/login, tasuki_replica_set=render-5d8f7c9b6d} 200");
  }

  @Test
  void aPrometheusThatIsDownIsNamed() {
    List<Unread> unchecked = diagnose("shop", Ports.free()).unchecked();

    assertThat(unchecked)
        .extracting(Unread::what, Unread::why)
        .containsExactly(tuple("shop/metrics", Unread.Why.FAILED));
    assertThat(unchecked.getFirst().message())
        .contains("cannot be reached", "--prometheus")
        .doesNotContain("tasuki.yml");
  }

  @Test
  void aUrlWithTheWrongPathIsNamed() {
    MetricSource wrong =
        MetricSources.named(
            Optional.of("http://127.0.0.1:" + PORT + "/api/v1"),
            Map.of(),
            client,
            Map.of(),
            Locale.ENGLISH);

    assertThat(diagnose("shop", wrong).unchecked())
        .extracting(Unread::message)
        .singleElement()
        .asString()
        .contains("give its address without /api/v1", "404");
  }

  @Test
  void aPrometheusThatNeverAnswersIsNamed() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      assertThat(diagnose("shop", silent.getLocalPort()).unchecked())
          .extracting(Unread::what, Unread::why)
          .containsExactly(tuple("shop/metrics", Unread.Why.SLOW));
    }
  }

  @Test
  void aMetricWithTooManySeriesIsNamedAndTheOthersAreRead() {
    Diagnose.Output output = diagnose("crowded", PORT);
    assertThat(output.unchecked())
        .extracting(Unread::what, Unread::why)
        .containsExactly(
            tuple("crowded/metrics/container_cpu_usage_seconds_total", Unread.Why.TOO_MANY));
    assertThat(output.missingSignals()).contains("cpu").doesNotContain("memory");
  }

  @Test
  void ofSeveralServersTheOneThatWasReadAndTheOthersAreNamed() {
    assertThat(discovered("monitoring").unchecked()).isEmpty();

    MetricSource.Found found = discovered("dev", "monitoring");
    assertThat(found.series()).isNotEmpty();
    assertThat(found.unchecked())
        .extracting(Unread::message)
        .singleElement()
        .asString()
        .contains(
            "--prometheus", "monitoring/prometheus:9090 was asked, but not dev/prometheus:9090");
  }

  /** Reads through an API server whose Services in these namespaces lead to the real Prometheus. */
  private static MetricSource.Found discovered(String... namespaces) {
    JsonEndpoint real =
        JsonEndpoint.at("http://127.0.0.1:" + PORT, new AddressGuard(true, Outbound.UNSET));
    List<?> services =
        Stream.of(namespaces)
            .map(one ->
                Map.of(
                    "metadata",
                    Map.of("namespace", one, "name", "prometheus"),
                    "spec",
                    Map.of("ports", List.of(Map.of("port", 9090)))))
            .toList();
    LoopbackHttp.Handler answers =
        request ->
            Optional.of(
                LoopbackHttp.Response.json(
                    200,
                    request.path().endsWith("/services")
                        ? Map.of("items", services)
                        : real.get(
                            request.path().replaceFirst(".*/proxy", "") + "?" + request.query())));
    try (LoopbackHttp api = LoopbackHttp.start(0, answers);
        KubernetesClient proxying =
            new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty()).withMasterUrl(api.url()).build())
                .build()) {
      MetricScope scope =
          new MetricScope(
              "shop", List.of("Pod/web"), new TreeMap<>(Map.of("n1", "10.0.0.1")), List.of());
      return MetricSources.named(Optional.empty(), Map.of(), proxying, Map.of(), Locale.ENGLISH)
          .read(new Read.Metrics(scope), MetricTable.shipped(), NOW);
    }
  }

  private MetricSource source(int port) {
    return MetricSources.named(
        Optional.of("http://127.0.0.1:" + port), Map.of(), client, Map.of(), Locale.ENGLISH);
  }

  private Diagnose.Output diagnose(String namespace, int port) {
    return diagnose(namespace, source(port));
  }

  private Diagnose.Output diagnose(String namespace, MetricSource source) {
    return Diagnoser.of(
        new Gatherer(client, InstantSource.fixed(NOW), source)
            .gather(new Diagnose.Input(namespace, "", Duration.ofHours(2))));
  }

  /** As the lines of {@link #EXPECTED}. */
  private List<String> read(MetricTable table) {
    List<String> objects =
        EXPECTED.stream()
            .map(line -> line.split("[ :]", -1)[2])
            .filter(one -> !one.startsWith("Node/"))
            .distinct()
            .toList();
    SortedMap<String, String> nodes =
        new TreeMap<>(Map.of("n1", "10.0.0.1", "n2", "10.0.0.2", "n3", "10.0.0.3"));
    return read(table, new MetricScope("shop", objects, nodes, List.of())).stream()
        .filter(line -> !line.matches(".* (timed|time-spent) .*"))
        .toList();
  }

  private List<String> read(MetricTable table, MetricScope scope) {
    MetricSource.Found found = source(PORT).read(new Read.Metrics(scope), table, NOW);
    assertThat(found.unchecked()).isEmpty();
    return found.series().stream()
        .map(one ->
            String.join(
                " ",
                one.source(),
                one.signal().word(),
                one.object() + (":" + one.part() + one.labels()).replaceFirst(":?[{][}]$", ""),
                BigDecimal.valueOf(one.last()).stripTrailingZeros().toPlainString()))
        .toList();
  }

  /** An API server with one healthy pod in each namespace, and nothing else. */
  private static final class OnePod implements AutoCloseable {
    private static String pod(String namespace) {
      return """
      {"kind": "Pod", "metadata": {"name": "web", "namespace": "%s"},
       "spec": {"containers": [{"name": "main"}]},
       "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
      """
          .formatted(namespace);
    }

    private final HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", OnePod::answer);

    OnePod() throws IOException {
      server.start();
    }

    private static void answer(HttpExchange exchange) throws IOException {
      try (exchange) {
        Matcher pods =
            Pattern.compile("/api/v1/namespaces/(\\w+)/pods")
                .matcher(exchange.getRequestURI().getPath());
        byte[] body =
            "{\"metadata\": {}, \"items\": [%s]}"
                .formatted(pods.matches() ? pod(pods.group(1)) : "")
                .getBytes(UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      }
    }

    String url() {
      return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
      server.stop(0);
    }
  }
}
