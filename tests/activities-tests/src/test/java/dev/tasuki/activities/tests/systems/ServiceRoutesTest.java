package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.diagnosis.metrics.MetricSource;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.systems.monitoring.PolledAlertmanager;
import dev.tasuki.activities.systems.service.JsonEndpoint;
import dev.tasuki.activities.systems.service.ServiceAddress;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Discovery and routes against a fake API server, whose proxy can hang as behind a firewall. */
final class ServiceRoutesTest {
  private static final Instant NOW = Instant.parse("2026-11-22T09:00:00Z");
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<String> services = new CopyOnWriteArrayList<>();
  private volatile LoopbackHttp.Handler proxy = _ -> text(200, "[]");
  private volatile int listStatus = 200;

  @AutoClose private final LoopbackHttp api = LoopbackHttp.start(0, this::answer);

  @AutoClose
  private final KubernetesClient client =
      new KubernetesClientBuilder()
          .withConfig(
              new ConfigBuilder(Config.empty())
                  .withMasterUrl(api.url())
                  .withRequestRetryBackoffLimit(0)
                  .build())
          .build();

  private final ServiceConnector outside = ServiceConnector.of(client, Map.of());
  private final ServiceConnector inside =
      new ServiceConnector(
          client,
          Optional.of(new AddressGuard(true, _ -> List.of(InetAddress.getLoopbackAddress()))));
  private final PolledAlertmanager alertmanager =
      new PolledAlertmanager(
          new Poll("lab", Optional.empty(), Optional.empty(), PATIENCE, Optional.empty()),
          () -> outside,
          Outbound.UNSET);

  private Optional<Response> answer(LoopbackHttp.Request request)
      throws IOException, InterruptedException {
    if (request.path().contains("/proxy/")) {
      return proxy.answer(request);
    }
    return request.path().equals("/api/v1/services")
        ? text(listStatus, "{\"items\": " + services + "}")
        : text(403, "forbidden");
  }

  private static Optional<Response> text(int status, String body) {
    return Optional.of(Response.text(status, body));
  }

  private static Optional<Response> never() throws InterruptedException {
    new CountDownLatch(1).await();
    return Optional.empty();
  }

  private void service(String namespace, String name, int port, Map<String, Object> more) {
    Map<String, Object> spec = new HashMap<>(more);
    spec.put("ports", List.of(Map.of("port", port)));
    services.add(
        Json.write(Map.of("metadata", Map.of("namespace", namespace, "name", name), "spec", spec)));
  }

  private String warningsAt(Instant time) {
    return Text.join("\n", alertmanager.read(time).warnings()).english();
  }

  @Test
  void ofTwoAlertmanagersNeitherIsChosen() {
    service("dev", "alertmanager", 9093, Map.of());
    service("monitoring", "alertmanager", 9093, Map.of());

    assertThatThrownBy(() -> alertmanager.read(NOW))
        .hasMessageContainingAll(
            "dev/alertmanager:9093, monitoring/alertmanager:9093", "poll.service");
  }

  @Test
  void aSecondAlertmanagerIsWarnedOfAndDoesNotReplaceTheFirst() {
    service("ops", "alertmanager", 9093, Map.of());
    assertThat(warningsAt(NOW)).isEmpty();

    service("dev", "alertmanager", 9093, Map.of());
    assertThat(warningsAt(NOW.plusSeconds(60))).contains("Only ops/alertmanager:9093 is read");

    listStatus = 500;
    assertThat(warningsAt(NOW.plusSeconds(120))).contains("cannot be listed", "500");
  }

  @Test
  void severalServicesOfOneAlertmanagerCountOnceEvenIfPodsCannotBeListed() {
    service("ops", "alertmanager-operated", 9093, Map.of("clusterIP", "None"));
    service("ops", "stack-alertmanager", 9093, Map.of("selector", Map.of("app", "am")));
    service(
        "ops",
        "alertmanager-0",
        9093,
        Map.of("selector", Map.of("app", "am", "statefulset.kubernetes.io/pod-name", "am-0")));
    service(
        "dev",
        "alertmanager",
        9093,
        Map.of("externalName", "stack-alertmanager.ops.svc.cluster.local"));
    service("dev", "alertmanager-bot", 8080, Map.of());

    assertThat(warningsAt(NOW)).isEmpty();
    assertThat(alertmanager.address()).isEqualTo("ops/stack-alertmanager:9093");
  }

  @Test
  void alertsAreReadWithAWarningIfTheirRoutesCannotBe() {
    service("ops", "alertmanager", 9093, Map.of());
    proxy =
        request ->
            request.path().endsWith("/alerts") ? text(200, "[{\"labels\": {}}]") : text(403, "no");

    assertThat(alertmanager.read(NOW).alerts()).hasSize(1);
    assertThat(warningsAt(NOW)).contains("muted alerts start runs too", "403");
  }

  @Test
  void anAnswerThatIsNoListOfAlertsIsNamed() {
    service("ops", "alertmanager", 9093, Map.of());
    Map.of(
            "",
            "not JSON",
            "<html>",
            "not JSON",
            "{}",
            "not a list",
            "[" + " ".repeat(8 << 20) + "]",
            "larger than 8 MiB")
        .forEach((body, said) -> {
          proxy = _ -> text(200, body);
          assertThatThrownBy(() -> alertmanager.read(NOW)).hasMessageContaining(said);
        });
  }

  @Test
  void onlyAPodOfTheSameClusterCallsDirectly() {
    assertThat(outside.direct()).isEmpty();
    assertThat(
            ServiceConnector.of(client, Map.of("KUBERNETES_SERVICE_HOST", "other.test")).direct())
        .isEmpty();
    assertThat(ServiceConnector.of(client, Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1")).direct())
        .isPresent();
  }

  @Test
  void aPodNeedsNoProxy() {
    proxy = _ -> never();
    try (LoopbackHttp pod =
        LoopbackHttp.start(
            0, request -> text(200, Json.write(request.header("host") + request.path())))) {
      JsonEndpoint endpoint =
          inside.connect(new ServiceAddress("ops", "am", pod.port(), "/prefix"), "/", PATIENCE);

      assertThat(endpoint.get("/alerts").asText())
          .isEqualTo("am.ops.svc:" + pod.port() + "/prefix/alerts");
    }
  }

  @Test
  void aPodUsesTheProxyIfItsOwnConnectionHangs() {
    proxy = request -> text(200, Json.write(request.path()));
    try (LoopbackHttp pod = LoopbackHttp.start(0, _ -> never())) {
      JsonEndpoint endpoint =
          inside.connect(new ServiceAddress("ops", "am", pod.port(), "/prefix"), "/", PATIENCE);

      assertThat(endpoint.get("/alerts").asText())
          .isEqualTo("/api/v1/namespaces/ops/services/am:" + pod.port() + "/proxy/prefix/alerts");
    }
  }

  @Test
  void onlyATimeoutNamesTheSecurityGroup() {
    ServiceAddress service = new ServiceAddress("ops", "am", 9093, "");
    proxy = _ -> never();
    assertThatThrownBy(() -> outside.connect(service, "/", Duration.ofMillis(100)))
        .hasMessageContaining("security group");

    proxy = _ -> text(503, "no endpoints available for service");
    assertThatThrownBy(() -> outside.connect(service, "/", PATIENCE))
        .hasMessageContainingAll("no endpoints", "port forwarding")
        .hasMessageNotContaining("security group");
  }

  @Test
  void aBlockedPrometheusIsExplainedAndTheMetricsApiIsStillAsked() {
    service("monitoring", "kube-prometheus-stack-prometheus", 9090, Map.of());
    service("monitoring", "prometheus-operated", 9090, Map.of());
    proxy = _ -> text(503, "error trying to reach service: dial tcp 192.0.2.7:9090: i/o timeout");

    MetricSource.Found found =
        MetricSources.named(Optional.empty(), Map.of(), client, Map.of(), Locale.JAPANESE)
            .read(
                new Read.Metrics(
                    new MetricScope("shop", List.of("Deployment/api"), new TreeMap<>(), List.of())),
                MetricTable.shipped(),
                NOW);

    assertThat(found.unchecked())
        .extracting(Unread::why)
        .containsExactly(Unread.Why.FAILED, Unread.Why.DENIED);
    assertThat(found.unchecked().getFirst().message())
        .contains("stack-prometheus:9090", "セキュリティグループ");
  }
}
