package dev.tasuki.e2e.containers;

import static dev.tasuki.e2e.documents.ShownConfiguration.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.StandingApi;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A real Alertmanager reports releases that crash on real kubelets, and nobody is there. */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.BUTTONS)
final class UnattendedRollbackIT {
  private static final String RUNBOOK = "pod-crashloop-recover";

  private final List<String> started = new ArrayList<>();

  @Test
  void aReleaseIsRolledBackWithinTheBoundsAndTheOthersAsk(@TempDir Path folder) throws Exception {
    try (ScenarioSandbox tasuki =
        new ScenarioSandbox(
            TestingTasuki::prepare, NeedsContainers.sandboxOptions(folder), false)) {
      Sandbox sandbox = tasuki.sandbox();
      sandbox.aws().play(Situation.defaults("/aws").toPrettyString());
      tasuki.adjust(settings -> {
        settings
            .withObject("/policy")
            .setAll(yaml("standing: [{ runbooks: [" + RUNBOOK + "], targets: [prod-a] }]"));
        settings
            .withObject("/runbook-settings/" + RUNBOOK)
            .setAll(yaml("{ triggers: { start: execute }, parameters: { steady: 5s } }"));
        return settings;
      });
      tasuki.startApplications();
      StandingApi standing = new StandingApi(sandbox);
      String id =
          standing.granted(
              Map.of(
                  "from",
                  RUNBOOK,
                  "target",
                  "prod-a",
                  "integration",
                  "main",
                  "alerts",
                  "KubePodCrashLooping",
                  "parameters",
                  Map.of("namespace", "cart,books", "workload", "*"),
                  "usesPerDay",
                  1));

      try (AlertmanagerRoute alertmanager = new AlertmanagerRoute(sandbox, folder);
          SituationNamespace other = new SituationNamespace(sandbox, "maps");
          SituationNamespace first = new SituationNamespace(sandbox, "cart");
          SituationNamespace second = new SituationNamespace(sandbox, "books")) {
        assertThat(standing.whyAsked(crash(other, "maps", alertmanager, standing)))
            .contains("The value of namespace is \"maps\"");

        RunView end =
            Recovery.watching(sandbox)
                .await(
                    crash(first, "cart", alertmanager, standing),
                    "ends or needs somebody",
                    run ->
                        run.state().ended()
                            || !run.open().held().isEmpty()
                            || !run.open().approvals().isEmpty());
        assertThat(end.results().verified()).as("%s %s", end.progress(), end.open()).contains(true);
        assertThat(first.servingSteadily()).isEqualTo(2);

        assertThat(standing.whyAsked(crash(second, "books", alertmanager, standing)))
            .contains("limit of 1 run");
        assertThat(List.of("maps", "cart", "books"))
            .map(it ->
                ContainerCluster.of(sandbox.kubernetes())
                    .kubectl()
                    .get(it, "deployment/api")
                    .requiredAt("/spec/template/spec/containers/0/args")
                    .toString()
                    .contains("exit 1"))
            .containsExactly(true, false, true);
        assertThat(standing.show(id).state()).isEqualTo(StandingJudge.State.ACTIVE);
      }
    }
  }

  /** Posts the alert of kube-prometheus to Alertmanager, and returns the run that it starts. */
  private String crash(
      SituationNamespace namespace,
      String name,
      AlertmanagerRoute alertmanager,
      StandingApi standing)
      throws IOException, InterruptedException {
    namespace.take(Situation.named("release-exits").entry().path("steps"));
    Map<String, String> labels =
        Map.of(
            "alertname",
            "KubePodCrashLooping",
            "severity",
            "warning",
            "cluster",
            "prod-a",
            "namespace",
            name,
            "pod",
            namespace.restartedPod(),
            "container",
            "app",
            "reason",
            "CrashLoopBackOff");
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest post =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + alertmanager.port() + "/api/v2/alerts"))
              .header("Content-Type", "application/json")
              .POST(
                  HttpRequest.BodyPublishers.ofString(
                      Json.write(
                          List.of(
                              Map.of(
                                  "labels",
                                  labels,
                                  "endsAt",
                                  Instant.now().plus(Duration.ofHours(1)))))))
              .build();
      assertThat(http.send(post, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
    }
    started.add(standing.nextRun(RUNBOOK, started));
    return started.getLast();
  }
}
