package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.process.PostgresServer;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What scenarios need beside a sandbox: a web server for their pages and metrics, a fake GitHub
 * and, once they are asked for, a real Prometheus, Alertmanager and PostgreSQL.
 */
final class ScenarioServers implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** Enough for {@code rate()}. */
  private static final int FIRST_SCRAPES = 5;

  private final Sandbox sandbox;
  private final ToolsCache tools;
  private final Closer started = Closer.create();
  private final int prometheus = Ports.free();
  private final int alertmanager = Ports.free();
  private final int postgres = Ports.free();
  private final String webhook = "/" + UUID.randomUUID();
  private final AtomicInteger scrapes = new AtomicInteger();
  private final Queue<String> alertAnswers = new ConcurrentLinkedQueue<>();
  private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
  private final ScenarioRepository repository = started.register(new ScenarioRepository());
  private final LoopbackHttp web;
  private volatile Optional<ArrangedScenario> served = Optional.empty();
  private boolean monitoring;
  private boolean database;

  ScenarioServers(Sandbox sandbox, ToolsCache tools) {
    this.sandbox = sandbox;
    this.tools = tools;
    this.web = LoopbackHttp.start(0, this::answer);
  }

  ScenarioRepository repository() {
    return repository;
  }

  void startMonitoring() throws IOException {
    if (monitoring) {
      return;
    }
    Path folder = sandbox.folder().toAbsolutePath();
    String scraping =
        """
        scrape_configs:
          - { job_name: scenario, scrape_interval: 1s, honor_labels: true, static_configs: [{ targets: ["127.0.0.1:%d"] }] }
        """
            .formatted(web.port());
    String routing =
        """
        route: { receiver: tasuki, group_by: ["..."], group_wait: 0s, group_interval: 1s }
        receivers: [{ name: tasuki, webhook_configs: [{ url: "%s" }] }]
        """
            .formatted(web.url() + webhook);
    started.register(
        sandbox.require(
                MonitoringServers.prometheus(
                    tools.fetchPrometheus().prometheus(),
                    folder.resolve("prometheus"),
                    prometheus,
                    scraping))
            ::close);
    started.register(
        sandbox.require(
                MonitoringServers.alertmanager(
                    tools.fetchAlertmanager(),
                    folder.resolve("alertmanager"),
                    alertmanager,
                    routing))
            ::close);
    monitoring = true;
  }

  /** The {@code tasuki.yml} fragment for these servers. */
  String configuration() {
    String probes =
        """
        probes:
          allow:
            - { hosts: [127.0.0.1, localhost], ports: [%d] }
            - { hosts: [127.0.0.1, localhost], ports: [%d], database-tls: none, probe-table: tasuki_probe, secrets: [%s] }
        """
            .formatted(web.port(), postgres, Json.write(placeholder("POSTGRES_SECRET")));
    String systems =
        """
        systems:
          alerts: { url: "http://127.0.0.1:%d" }
          metrics: { kind: prometheus, url: "http://127.0.0.1:%d" }
        """
            .formatted(alertmanager, prometheus);
    return monitoring ? probes + systems : probes;
  }

  /** The value of a placeholder of scenario files. */
  String placeholder(String name) {
    return switch (name) {
      case "GIT" -> repository.server().site();
      case "GIT_SECRET" -> "file:" + gitToken();
      case "WEB" -> web.url();
      case "WEB_PORT" -> Integer.toString(web.port());
      case "POSTGRES_SECRET" -> "secret:file/" + login();
      default -> Integer.toString(startedPostgres());
    };
  }

  /** Serves the pages and metrics of this scenario from now on. */
  void serve(ArrangedScenario scenario) {
    served = Optional.of(scenario);
    failures.clear();
    scrapes.set(0);
    if (!scenario.metrics().isEmpty()
        && !Await.until(PATIENCE, () -> scrapes.get() > FIRST_SCRAPES)) {
      throw new IllegalStateException("Prometheus does not scrape");
    }
  }

  /** Throws what went wrong while a request was answered. */
  void check() {
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
  }

  /** Has its source send an alert; the ids of the runs that it started. */
  List<String> fire(RunbookTestAlert alert) {
    if (!monitoring || !ofAlertmanager(alert)) {
      return sandbox.send(alert);
    }
    alertAnswers.clear();
    tellAlertmanager(alert, Instant.now().plus(Duration.ofDays(1)));
    var _ = Await.until(PATIENCE, () -> !alertAnswers.isEmpty());
    JsonNode answer =
        Json.read(Objects.requireNonNullElse(alertAnswers.peek(), "{}"), JsonNode.class);
    if (answer.path("runs").isEmpty()) {
      throw new IllegalStateException("the alert started no run: " + answer);
    }
    return answer.path("runs").findValuesAsText("id");
  }

  void resolve(RunbookTestAlert alert) {
    if (monitoring && ofAlertmanager(alert)) {
      tellAlertmanager(alert, Instant.now());
    } else {
      sandbox
          .systems()
          .alerted(
              Json.write(
                  Map.of(
                      "alerts", List.of(Map.of("status", "resolved", "labels", alert.labels())))));
    }
  }

  @Override
  public void close() throws IOException {
    web.close();
    started.close();
  }

  private static boolean ofAlertmanager(RunbookTestAlert alert) {
    return alert.source().equals("alertmanager");
  }

  private void tellAlertmanager(RunbookTestAlert alert, Instant end) {
    Http.post(
        "http://127.0.0.1:" + alertmanager + "/api/v2/alerts",
        Json.write(
            List.of(
                Map.of(
                    "labels",
                    alert.labels(),
                    "annotations",
                    alert.annotations(),
                    "startsAt",
                    Instant.now().minusSeconds(1),
                    "endsAt",
                    end))));
  }

  private Path gitToken() {
    Path file = sandbox.folder().toAbsolutePath().resolve("secrets/git");
    try {
      if (!Files.exists(file)) {
        writeSecret(file, repository.server().token());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file;
  }

  private static void writeSecret(Path file, String secret) throws IOException {
    Files.writeString(
        Files.createFile(
            file,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
        secret);
  }

  private Path login() {
    return sandbox.folder().toAbsolutePath().resolve("secrets/postgres");
  }

  private int startedPostgres() {
    if (database) {
      return postgres;
    }
    try {
      String password = UUID.randomUUID().toString();
      writeSecret(login(), "probe:" + password);
      Path folder = Files.createTempDirectory("tasuki-postgres");
      started.register(
          () -> MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE));
      ChildProcess server =
          PostgresServer.start(
              tools.fetchPostgresql(),
              folder,
              postgres,
              password,
              "create table tasuki_probe (run varchar(64) primary key)");
      sandbox.require(server);
      started.register(() -> server.stop(Duration.ofSeconds(20)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    database = true;
    return postgres;
  }

  private Optional<LoopbackHttp.Response> answer(LoopbackHttp.Request request) {
    try {
      if (request.path().equals(webhook)) {
        return passOn(request.body().text());
      }
      if (request.path().equals("/metrics")) {
        scrapes.incrementAndGet();
        return text(200, served.map(ArrangedScenario::metrics).orElse(""));
      }
      return text(served.map(scenario -> scenario.status(request.path())).orElse(404), "");
    } catch (RuntimeException e) {
      failures.add(e);
      return text(500, "");
    }
  }

  /** Alertmanager shows nobody the starter's answer, which names the runs. */
  private Optional<LoopbackHttp.Response> passOn(String body) {
    StarterApi.Answer answer = sandbox.sendAlert(body);
    if (Json.read(body, JsonNode.class).path("status").asText().equals("firing")) {
      alertAnswers.add(answer.body());
    }
    return text(answer.status(), "");
  }

  private static Optional<LoopbackHttp.Response> text(int status, String body) {
    return Optional.of(
        new LoopbackHttp.Response(status, "text/plain; version=0.0.4", Content.of(body)));
  }
}
