package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.sandbox.scenario.OnCallResponders;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A Job locks a table of the real shop. One approval leads from the alert to served customers. */
@ExtendWith(NeedsContainers.class)
@OnlyInLongSuite
@Tag(LongSuite.CONTAINERS)
final class DatabaseLockIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final String SHOP = "locked";

  @TempDir private Path folder;
  @AutoClose private ScenarioSandbox tasuki;
  private Kubectl kubectl;

  @BeforeEach
  void start() throws IOException {
    tasuki = new ScenarioSandbox(NeedsContainers.sandboxOptions(folder), false);
    kubectl = ContainerCluster.of(tasuki.sandbox().kubernetes()).kubectl();
  }

  @Test
  void theJobIsNamedAndItsSessionEnded() throws Exception {
    Sandbox sandbox = tasuki.sandbox();
    kubectl.run("delete", "namespace", "shop", "--wait=false");
    RealShopIT.deploy(kubectl, SHOP);
    int port = Ports.free();
    startTasuki(port);
    kubectl.awaitCondition(SHOP, "deployment/web", "Available");
    try (ChildProcess _ =
        ChildProcess.start(
            new ChildProcess.Launch(
                "port-forward",
                kubectl.command(
                    "port-forward", "--namespace=" + SHOP, "deployment/postgres", port + ":5432"),
                new TreeMap<>(),
                folder.resolve("forward.log")))) {
      lockTheOrders();
      // Each of these customers has given up after five seconds.
      assertThat(
              Await.until(
                  PATIENCE,
                  () -> answers().stream().filter(line -> line.contains(" 499 ")).count() >= 5))
          .isTrue();

      String alert =
          Json.write(
              Map.of(
                  "version",
                  "4",
                  "alerts",
                  List.of(
                      Map.of(
                          "status",
                          "firing",
                          "startsAt",
                          Instant.now().toString(),
                          "labels",
                          Map.of(
                              "alertname",
                              "HighErrorRate",
                              "severity",
                              "warning",
                              "cluster",
                              "prod-a",
                              "namespace",
                              SHOP,
                              "service",
                              "web")))));
      RunView diagnosis = approveUntilItEnds(sandbox.sendAlert(alert).runs().getFirst());
      assertThat(FindingCard.of(diagnosis, Locale.ENGLISH).orElseThrow().cause())
          .as(diagnosis.progress().now())
          .startsWith("Job/backfill holds a lock");

      String started =
          sandbox
              .api()
              .post(
                  "/api/v1/runs/"
                      + diagnosis.id()
                      + "/fixes/"
                      + FixOffer.of(diagnosis).getFirst().number(),
                  sandbox.person(DemoPerson.JIRO),
                  "{}")
              .body();
      assertThat(started).contains("db-sessions-end:");
      RunView fix = approveUntilItEnds(Json.read(started, JsonNode.class).findValue("id").asText());

      assertThat(fix.state()).as(fix.progress().now()).isEqualTo(RunState.DONE);
      assertThat(fix.answers()).hasSize(1);
      assertThat(answers().reversed().subList(0, 8))
          .anyMatch(line -> line.contains(" 201 "))
          .noneMatch(line -> line.contains(" 499 "));
    }
  }

  private void startTasuki(int port) throws IOException {
    String login =
        "secret:file/"
            + Files.writeString(Files.createTempFile(folder, "login", ""), "shop:trusted");
    tasuki.sandbox().aws().play(Situation.defaults("/aws").toPrettyString());
    tasuki.adjust(settings -> {
      settings
          .withObject("/databases/orders")
          .put("engine", "postgres")
          .put("host", "127.0.0.1")
          .put("port", port)
          .put("database", "postgres")
          .put("tls", "none")
          .put("login", login)
          .put("change-login", login)
          .put("cluster", "prod-a")
          .putArray("namespaces")
          .add(SHOP);
      settings.withObject("/runbook-settings/db-sessions-end/parameters").put("steady", "20s");
      return settings;
    });
    tasuki.startApplications();
  }

  private void lockTheOrders() {
    ObjectNode pod = (ObjectNode) kubectl.get(SHOP, "deployment/api").at("/spec/template/spec");
    pod.put("restartPolicy", "Never")
        .withObject("/containers/0")
        .<ObjectNode>without("readinessProbe")
        .putArray("args")
        .add("alter table orders add column warehouse int; select pg_sleep(3600)");
    kubectl.apply(
        SHOP,
        Json.write(
            Map.of(
                "apiVersion",
                "batch/v1",
                "kind",
                "Job",
                "metadata",
                Map.of("name", "backfill"),
                "spec",
                Map.of("backoffLimit", 0, "template", Map.of("spec", pod)))));
  }

  private List<String> answers() {
    return kubectl
        .run("logs", "--namespace=" + SHOP, "deployment/web", "--container=nginx")
        .lines()
        .filter(line -> line.contains("HTTP/1.1\" "))
        .toList();
  }

  private RunView approveUntilItEnds(String id) {
    OnCallResponders responders = new OnCallResponders(tasuki.sandbox());
    var _ =
        Await.until(
            PATIENCE,
            () -> {
              Optional<RunView> seen = responders.look(id).map(RunPage::view);
              seen.ifPresent(
                  run -> run.open().approvals().forEach(gate -> responders.approve(id, gate)));
              return seen.filter(run -> run.state().ended() || !run.open().held().isEmpty())
                  .isPresent();
            });
    RunView run = responders.look(id).orElseThrow().view();
    System.out.println(run.progress().now());
    return run;
  }
}
