package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.diagnosis.MeasureRecoveryHandler;
import dev.tasuki.activities.diagnosis.metrics.AlertRule;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.PrometheusPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real Prometheus has the rule, and the series from before and after a change. */
final class AlertRuleIT {
  private static final String ADDRESS = "127.0.0.1:" + Ports.free();
  private static final String RULES =
      """
      groups:
        - name: shop
          rules:
            - { alert: Slow, expr: 'max by (namespace, pod) (seconds) > 0.5' }
            - { alert: Mesh, expr: 'mesh_errors > 5' }
            - { alert: Quick, expr: 'max by (namespace, pod) (seconds{pod=~"few-.*|x and y"}) < 1' }
            - { alert: Errors, expr: 'errors > 5' }
            - { alert: Jobs, expr: 'job_errors > 5' }
            - { alert: Both, expr: 'seconds > 0.5 and seconds < 9' }
      """;

  /** Series with their values before and after the change. */
  private static final String NEIGHBOURS =
      """
      errors{deployment="api",pod="kube-state-metrics-0"} 40 1
      errors{deployment="api-gateway",app="api"} 30 30
      errors{statefulset="api"} 31 31
      errors{pod="api-v2-88fcbf7d7-lzg9h",service="api"} 32 32
      errors{pod="api-db-0"} 33 33
      errors{namespace="shop",destination_workload_namespace="other",destination_workload="api"} 34 34
      errors{deployment="cart"} 40 -
      errors{deployment="cart-gateway"} 1 1
      errors{pod="cart-v2-88fcbf7d7-lzg9h"} 1 1
      errors{queue="mail"} 1 1
      errors{service="web-http"} 20 10
      job_errors{job="api"} 40 1
      job_errors{job="api-gateway"} 30 30
      job_errors{job="cart"} 40 -
      job_errors{job="cart-gateway"} 1 1
      """;

  private static Instant before;
  private static Instant after;
  @TempDir static Path folder;
  @AutoClose static @Nullable ChildProcess server;
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    after = Instant.now().minus(Duration.ofMinutes(20));
    before = after.minus(Duration.ofMinutes(20));
    PrometheusPrograms programs = NeededTool.fetch("Prometheus", ToolsCache::fetchPrometheus).get();
    String samples =
        String.join(
            "",
            sample("shop", "fixed-784df774cd-dvjj5", 2, before),
            sample("shop", "fixed-784df774cd-dvjjb", 0.1, after),
            sample("shop", "slow-784df774cd-dvjj5", 2, before),
            sample("shop", "slow-784df774cd-dvjj5", 1.5, after),
            sample("shop", "silent-784df774cd-dvjj5", 2, before),
            sample("shop", "well-784df774cd-dvjj5", 0.1, before),
            sample("shop", "well-784df774cd-dvjj5", 0.1, after),
            sample("shop", "few-784df774cd-dvjj5", 0.4, before),
            sample("shop", "few-784df774cd-dvjj5", 3, after),
            sample("shop", "few-784df774cd-dvjjb", 0.2, before),
            sample("shop", "few-784df774cd-dvjjb", 2, after),
            sample("other", "fixed-784df774cd-dvjj5", 3, after),
            meshSample("shop", "api", 20, before),
            meshSample("shop", "api", 1, after),
            meshSample("shop", "cart", 30, after),
            meshSample("other", "api", 40, after),
            neighbours(),
            "# EOF\n");
    String data = folder.resolve("data").toString();
    assertThat(
            new ProcessBuilder(
                    programs.promtool().toString(),
                    "tsdb",
                    "create-blocks-from",
                    "openmetrics",
                    Files.writeString(folder.resolve("series"), samples).toString(),
                    data)
                .start()
                .waitFor())
        .isZero();
    Files.writeString(folder.resolve("rules.yml"), RULES);
    List<String> command =
        List.of(
            programs.prometheus().toString(),
            "--config.file="
                + Files.writeString(folder.resolve("settings.yml"), "rule_files: [rules.yml]"),
            "--storage.tsdb.path=" + data,
            "--web.listen-address=" + ADDRESS);
    server =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "prometheus", command, new TreeMap<>(), folder.resolve("log")))
            .awaitReady(Duration.ofMinutes(1), () -> Http.ok("http://" + ADDRESS + "/-/ready"));
  }

  private static String neighbours() {
    StringBuilder samples = new StringBuilder();
    for (String line : NEIGHBOURS.lines().toList()) {
      String[] parts = line.split(" ", -1);
      samples.append("%s %s %d\n".formatted(parts[0], parts[1], before.getEpochSecond()));
      if (!parts[2].equals("-")) {
        samples.append("%s %s %d\n".formatted(parts[0], parts[2], after.getEpochSecond()));
      }
    }
    return samples.toString();
  }

  private static String sample(String namespace, String pod, double value, Instant at) {
    return "seconds{namespace=\"%s\",pod=\"%s\"} %s %d\n"
        .formatted(namespace, pod, value, at.getEpochSecond());
  }

  private static String meshSample(String namespace, String service, double value, Instant at) {
    return "mesh_errors{destination_service_namespace=\"%s\",destination_service_name=\"%s\"} %s %d\n"
        .formatted(namespace, service, value, at.getEpochSecond());
  }

  @ParameterizedTest
  @CsvSource({
    "Slow, Deployment/fixed, gone 2 0.1",
    "Slow, Deployment/slow, remains 2 1.5",
    "Slow, '', remains 2 3",
    "Quick, Deployment/few, gone 0.2 2",
    "Both, Deployment/slow, remains 2 1.5",
    "Slow, Deployment/silent, unknown",
    "Slow, Deployment/well, unknown",
    "Mesh, Service/api, gone 20 1",
    "Mesh, '', remains 20 30",
    "Errors, Deployment/api, gone 40 1",
    "Errors, Deployment/api-gateway, remains 30 30",
    "Errors, StatefulSet/api-db, remains 33 33",
    "Errors, Service/api, remains 40 32",
    "Errors, Deployment/cart, unknown",
    "Errors, Deployment/web, unknown",
    "Jobs, Deployment/api, gone 40 1",
    "Jobs, Deployment/cart, unknown",
    "Other, Deployment/fixed, unknown"
  })
  void anExpressionCountsAsFalseOnlyIfItHeldForTheObjectAndStillHasData(
      String name, String of, String expected) {
    Optional<MeasureRecovery.Output> found = compare(name, of);

    assertThat(
            found
                .map(one ->
                    String.join(" ", one.gone() ? "gone" : "remains", one.before(), one.after()))
                .orElse("unknown"))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "Slow, Deployment/fixed, 2, 0.1, 0.5",
    "Slow, Deployment/slow, 2, 1.5, 0.5",
    "Mesh, Service/api, 20, 1, 5",
    "Quick, Deployment/few, 0.2, 2, 1"
  })
  void theSeriesGoesFromTheWorstValueBeforeTheChangeToThePresentOne(
      String name, String of, double first, double last, double threshold) {
    KeptSeries series = compare(name, of).orElseThrow().series().getFirst();

    assertThat(series.points()).hasSizeBetween(2, 40);
    assertThat(series.points().getFirst().value()).isEqualTo(first);
    assertThat(series.points().getLast().value()).isEqualTo(last);
    assertThat(series.points().getLast().at().getEpochSecond()).isEqualTo(after.getEpochSecond());
    assertThat(series.usual()).isEqualTo(threshold);
  }

  @Test
  void anExpressionOfSeveralConditionsHasNoSeries() {
    assertThat(compare("Both", "Deployment/slow").orElseThrow().series()).isEmpty();
  }

  @Test
  void theAlertOfAServiceWithAnotherNameCountsForItsWorkload() {
    on.configure(on.played.url() + "/metrics", "http://" + ADDRESS);

    assertThat(measureWeb())
        .extracting("by", "remains", "after")
        .containsExactly("alert", true, "10");
  }

  @Test
  void aRuleThatMayNotBeReadIsNamedInTheResult() {
    MeasureRecovery.Output result = measureWeb();

    assertThat(result.by()).isEqualTo("diagnosis");
    assertThat(result.summary().english()).contains("was denied", "aps:ListRules");
  }

  /** The fake is a cluster with one workload and its Service, and a Prometheus that denies all. */
  private MeasureRecovery.Output measureWeb() {
    Map<String, String> items =
        Map.of(
            "/apis/apps/v1/namespaces/shop/deployments",
            """
            {"kind": "Deployment", "metadata": {"name": "web", "namespace": "shop"},
             "spec": {"template": {"metadata": {"labels": {"app": "web"}}}}}\
            """,
            "/api/v1/namespaces/shop/services",
            """
            {"kind": "Service", "metadata": {"name": "web-http", "namespace": "shop"},
             "spec": {"selector": {"app": "web"}}}\
            """);
    on.played.inject((request, _) ->
        Optional.of(
            request.path().startsWith("/metrics")
                ? Response.text(403, "Forbidden")
                : Response.text(
                    200,
                    "{\"metadata\": {}, \"items\": [%s]}"
                        .formatted(items.getOrDefault(request.path(), "")))));
    Config config = new ConfigBuilder(Config.empty()).withMasterUrl(on.played.url()).build();
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
      return new MeasureRecoveryHandler((_, _) -> client, on.apis(), InstantSource.fixed(after))
          .read(new MeasureRecovery.Input("shop", "Deployment/web", before, "Errors"), on.attempt);
    }
  }

  private Optional<MeasureRecovery.Output> compare(String name, String of) {
    on.configure(on.played.url() + "/metrics", "http://" + ADDRESS);
    return new AlertRule(
            MetricSources.prometheus(on.apis(), on.attempt).orElseThrow(), name, before, "shop", of)
        .compare(before, after);
  }
}
