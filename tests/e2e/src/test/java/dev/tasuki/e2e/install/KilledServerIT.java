package dev.tasuki.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code tasuki server} is killed while an API that has made a change withholds its answer. */
final class KilledServerIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String READER = "tsk_" + "r".repeat(43);
  private static final String OUTSIDER = "tsk_" + "o".repeat(43);

  private final SortedMap<String, String> environment = new TreeMap<>(SharedRelease.VARIABLES);
  private final List<String> changes = new CopyOnWriteArrayList<>();

  private volatile boolean askedAgain;

  @TempDir Path folder;

  @Test
  void theRestartedServerFinishesTheRunAndTheChangeHappensOnce() throws IOException {
    HttpServer flags =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    flags.createContext("/api/flags/checkout", this::answer);
    flags.start();
    try {
      install("http://127.0.0.1:" + flags.getAddress().getPort());
      String run;
      try (ChildProcess server = serve("killed")) {
        String started =
            tasuki("start flag-off --mode execute --reason test --yes --output json").ofSuccess();
        run = Json.read(started.lines().toList().getLast(), JsonNode.class).path("id").asText();
        await(run, () -> !changes.isEmpty());
        killAndAwaitItsParts(server);
      }

      try (ChildProcess server = serve("restarted")) {
        await(run, () -> askedAgain);
        await(run, () -> tasuki("show " + run).text().contains("[done]"));
        readInTheWebUi(run);
        killAndAwaitItsParts(server);
      }
      assertThat(changes).containsExactly("{\"enabled\":false}");
    } finally {
      flags.stop(0);
    }
  }

  private void readInTheWebUi(String run) {
    String origin = Objects.requireNonNull(environment.get("TASUKI_SERVER"));
    ServedWebUi webUi = new ServedWebUi(origin, run);
    webUi.assertOnlyRead(signInLink(origin, READER));
    webUi.assertHiddenFrom(signInLink(origin, OUTSIDER));
    webUi.assertReadInBrowser(signInLink(origin, READER));
  }

  private static String signInLink(String origin, String token) {
    Visitor.Seen made =
        new Visitor(origin).post("/api/v1/sign-in-links", "", "Authorization", "Bearer " + token);
    return Json.read(made.html(), JsonNode.class).required("url").asText();
  }

  private void await(String run, BooleanSupplier condition) {
    assertThat(Await.until(PATIENCE, condition)).as(() -> tasuki("show " + run).text()).isTrue();
  }

  private void answer(HttpExchange exchange) throws IOException {
    askedAgain = !changes.isEmpty();
    if (exchange.getRequestMethod().equals("PUT")) {
      changes.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      if (changes.size() == 1) {
        return;
      }
    }
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(("{\"enabled\":" + changes.isEmpty() + "}").getBytes(UTF_8));
    }
  }

  /** With the system and the runbook of "Call your own APIs". */
  private void install(String flagsUrl) throws IOException {
    List<String> shown = MarkdownPage.of("docs/write/http.md").blocks("yaml");
    int port = Ports.free();
    Files.writeString(
        folder.resolve("settings.yml"),
        shown.getFirst().replaceFirst("https://[^/]+", flagsUrl)
            + """
            temporal: { address: "127.0.0.1:%d", database: data/temporal.db }
            starter: { port: %d, management-port: %d }
            worker: { management-port: %d }
            journal: { folder: data/journal }
            evidence: { folder: data/evidence }
            outbound: { allow-loopback: true }
            shipped: []
            runbooks: [runbooks]
            people:
              members:
                aiko: {}
                ren: { tokens: [{ hash: "%s", expires: "2999-01-01" }] }
                omar: { tokens: [{ hash: "%s", expires: "2999-01-01" }] }
              groups: { "@platform-sre": [aiko, ren] }
            console: { enabled: true }
            policy:
              may: [{ verbs: [execute, view], who: ["@platform-sre"] }]
            """
                .formatted(
                    Ports.free(),
                    port,
                    Ports.free(),
                    Ports.free(),
                    Json.digestOfText(READER),
                    Json.digestOfText(OUTSIDER)));
    Files.writeString(
        Files.createDirectory(folder.resolve("runbooks")).resolve("flag-off.yaml"), shown.get(1));
    Files.createSymbolicLink(
        Files.createDirectories(folder.resolve("cache/tasuki/tools/temporal-1.7.0"))
            .resolve("temporal"),
        OtherPrograms.fetch(ToolsCache::fetch).temporal());
    environment.putAll(ClassArchives.shared().linkInto(folder.resolve("cache")).variables());
    environment.put("XDG_CONFIG_HOME", folder.resolve("config").toString());
    environment.put("TASUKI_SERVER", "http://localhost:" + port);
    environment.put("FLAGS_TOKEN", "token-of-the-flags");
    var _ = tasuki("init --config tasuki.yml --from settings.yml --user aiko --yes").ofSuccess();
  }

  private ChildProcess serve(String name) {
    SortedMap<String, String> variables = new TreeMap<>(environment);
    // A killed server leaves no class archive. That of local runs fits, with their object headers.
    variables.put(
        "JAVA_OPTS",
        ClassArchives.shared().optionsWith("combined-run") + " -XX:-UseCompactObjectHeaders");
    List<String> command =
        List.of(
            SharedRelease.launcher(),
            "server",
            "--config",
            folder.resolve("tasuki.yml").toString());
    Path log = folder.resolve(name + ".log");
    return ChildProcess.start(new ChildProcess.Launch(name, command, variables, log))
        .awaitReady(PATIENCE, () -> contentOf(log.toFile()).contains("Tasuki runs at"));
  }

  /** Temporal, the worker and the starter get no signal from the test, and must not stay behind. */
  private static void killAndAwaitItsParts(ChildProcess server) {
    List<ProcessHandle> parts = ProcessHandle.of(server.pid()).orElseThrow().descendants().toList();
    server.kill();
    assertThat(Await.until(PATIENCE, () -> parts.stream().noneMatch(TerminalSession::isRunning)))
        .isTrue();
  }

  private ProgramOutput tasuki(String arguments) {
    ProcessBuilder command =
        new ProcessBuilder(SharedRelease.launcher()).directory(folder.toFile());
    command.command().addAll(List.of(arguments.split(" ", -1)));
    command.environment().putAll(environment);
    return ProgramOutput.of(command);
  }
}
