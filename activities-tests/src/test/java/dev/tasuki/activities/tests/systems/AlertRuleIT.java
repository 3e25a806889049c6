package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.diagnosis.metrics.AlertRule;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.sandbox.process.ChildProcess;
import dev.tasuki.sandbox.process.Http;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.PrometheusPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
         - { alert: Both, expr: 'seconds > 0.5 and seconds < 9' }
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
            sample("shop", "fixed-a", 2, before),
            sample("shop", "fixed-b", 0.1, after),
            sample("shop", "slow-a", 2, before),
            sample("shop", "slow-a", 1.5, after),
            sample("shop", "silent-a", 2, before),
            sample("shop", "well-a", 0.1, before),
            sample("shop", "well-a", 0.1, after),
            sample("shop", "few-a", 0.4, before),
            sample("shop", "few-a", 3, after),
            sample("shop", "few-b", 0.2, before),
            sample("shop", "few-b", 2, after),
            sample("other", "fixed-a", 3, after),
            meshSample("shop", "api", 20, before),
            meshSample("shop", "api", 1, after),
            meshSample("shop", "cart", 30, after),
            meshSample("other", "api", 40, after),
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
    "Other, Deployment/fixed, unknown"
  })
  void anExpressionCountsAsFalseOnlyIfItHeldForTheObjectAndStillHasData(
      String name, String of, String expected) {
    Optional<MeasureRecovery.Output> found = compare(name, of);

    assertThat(
            found
                .map(
                    one ->
                        String.join(
                            " ", one.gone() ? "gone" : "remains", one.before(), one.after()))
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

  private Optional<MeasureRecovery.Output> compare(String name, String of) {
    on.configure(on.played.url() + "/metrics", "http://" + ADDRESS);
    return new AlertRule(
            MetricSources.prometheus(on.apis(), on.attempt).orElseThrow(), name, before, "shop", of)
        .compare(before, after);
  }
}
