package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.OnlyInKillMatrix;
import dev.tasuki.installation.Ports;
import dev.tasuki.installation.Release;
import dev.tasuki.json.Json;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.process.Await;
import dev.tasuki.sandbox.process.ChildProcess;
import dev.tasuki.sandbox.process.Http;
import dev.tasuki.sandbox.process.TemporalServer;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Each step of the page does what the page says, down to the change and its evidence. */
@ExtendWith(NeedsAControlPlane.class)
@Timeout(900)
@OnlyInKillMatrix
final class InstallIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Pattern TOKEN = Pattern.compile("^tsk_\\S+$", Pattern.MULTILINE);
  private static final Pattern HASH = Pattern.compile("- (\\{ hash: .+ \\})");
  private static final Path HOME =
      Path.of(System.getProperty("tasuki.home", "..")).toAbsolutePath().normalize();

  @TempDir Path folder;

  @Test
  void fromTheArchiveToTheFirstApprovedChange() throws IOException {
    ToolsCache tools = new ToolsCache(HOME, System.getenv(), _ -> {}, Locale.ENGLISH);
    KubernetesPrograms programs = tools.fetchKubernetes();
    Path temporal = tools.fetch().temporal();
    Path others = Files.createDirectory(folder.resolve("others"));
    TemporalServer.Options server =
        new TemporalServer.Options(
            temporal,
            others.resolve("temporal.db"),
            others.resolve("temporal.log"),
            Ports.free(),
            Ports.free(),
            0);
    try (ControlPlane cluster = ControlPlane.start(programs, others.resolve("cluster"));
        ChildProcess _ = TemporalServer.startBare(server)) {
      Machine machine = new Machine(Files.createDirectory(folder.resolve("machine")));
      machine.program("kubectl", programs.kubectl());
      machine.program("temporal", temporal);
      var _ = cluster.nodes("node-", 1);
      follow(new InstallPage(HOME), machine, cluster, server.address());
    }
  }

  private static void follow(
      InstallPage page, Machine machine, ControlPlane cluster, String temporal) throws IOException {
    int starter = Ports.free();
    int starterManagement = Ports.free();
    int workerManagement = Ports.free();
    machine.called("VERSION", Release.VERSION);
    machine.called("temporal.example.com:7233", temporal);
    machine.called("localhost:8080", "localhost:" + starter);
    machine.called("localhost:9090", "localhost:" + starterManagement);
    machine.called("localhost:9091", "localhost:" + workerManagement);
    machine.variable("TASUKI_SERVER", "http://localhost:" + starter);
    machine.variable("KUBECONFIG", machine.file("/home/kubeconfig").toString());
    String archive = "tasuki-" + Release.VERSION + ".tar.gz";
    Files.copy(
        HOME.resolve("dist/target").resolve(archive), machine.file("/home").resolve(archive));
    Files.writeString(machine.file("/home/kubeconfig"), cluster.admin().kubeconfig("admin"));
    machine.handOver();
    machine.type(
        """
        kubectl create namespace shop
        kubectl --namespace shop create deployment api --image=registry.example/api:1
        """);

    // 1 and 2: unpack, and describe the systems.
    assertThat(type(machine, page, 1)).contains("tasuki " + Release.VERSION);
    machine.type(page.blocks(2, "sh").getFirst());
    Path configuration = machine.file("/etc/tasuki/tasuki.yml");
    Files.writeString(
        configuration,
        machine.here(page.blocks(2, "yaml").getFirst())
            + "starter: { port: %d, management-port: %d }\nworker: { management-port: %d }\n"
                .formatted(starter, starterManagement, workerManagement));
    assertThat(machine.type(page.blocks(2, "sh").getLast())).contains("no problems");

    // 3 and 4: identities on the cluster, and what Temporal needs.
    assertThat(type(machine, page, 3)).contains("Context \"changes\" created.");
    machine.handOver();
    assertThat(type(machine, page, 4)).contains("added TasukiTags");
    Files.writeString(
        configuration,
        Files.readString(machine.file("/etc/tasuki/secrets/starter.key.yml")),
        StandardOpenOption.APPEND);

    // 5: tokens.
    for (String line : page.blocks(5, "sh").getFirst().lines().toList()) {
      String said = machine.type(line);
      Matcher hash = HASH.matcher(said);
      if (hash.find()) {
        String person = line.replaceFirst(".* new (\\w+) .*", "$1");
        Files.writeString(
            configuration,
            Files.readString(configuration)
                .replace(person + ": {}", person + ": { tokens: [" + hash.group(1) + "] }"));
        Matcher token = TOKEN.matcher(said);
        assertThat(token.find()).as("the token of %s", person).isTrue();
        machine.variable("TASUKI_TOKEN", token.group());
      }
    }

    // 6 and 7: the doctor, and the services.
    assertThat(type(machine, page, 6)).endsWith("All is well.\n");
    machine.type(page.blocks(7, "sh").getFirst().replaceAll("(?m)^curl.*$", ""));
    try (ChildProcess worker = machine.service("worker");
        ChildProcess starting = machine.service("starter")) {
      worker.awaitReady(PATIENCE, ready(workerManagement));
      starting.awaitReady(PATIENCE, ready(starterManagement));
      approve(page, machine);
    }
  }

  /** 9 to 11: an alert, its approval, the change, and the evidence. */
  private static void approve(InstallPage page, Machine machine) throws IOException {
    String answer = type(machine, page, 9);
    assertThat(answer).contains("202 Accepted");
    String run =
        Json.mapper()
            .readTree(answer.substring(answer.indexOf("{\"")))
            .findValuesAsText("id")
            .stream()
            .filter(id -> id.startsWith("restart-deployment:"))
            .findFirst()
            .orElseThrow();
    assertThat(Await.until(PATIENCE, () -> !show(machine, run).at("/questions/0").isMissingNode()))
        .as("it asks")
        .isTrue();
    assertThat(machine.type("tasuki runs")).contains("waiting");
    assertThat(restarts(machine)).isEmpty();

    JsonNode question = show(machine, run).at("/questions/0");
    machine.type("tasuki approve %s --digest %s".formatted(run, question.path("digest").asText()));

    assertThat(
            Await.until(PATIENCE, () -> show(machine, run).path("state").asText().equals("done")))
        .as("it ends well")
        .isTrue();
    assertThat(restarts(machine)).isNotEmpty();
    assertThat(machine.type("tasuki show " + run)).contains("ben");
    try (Stream<Path> sealed = Files.walk(machine.file("/var/lib/tasuki/evidence"))) {
      assertThat(
              sealed
                  .filter(Files::isRegularFile)
                  .filter(file -> !file.toString().contains("/alerts/")))
          .isNotEmpty();
    }
  }

  /** Which run restarted the Deployment; empty if none did. */
  private static String restarts(Machine machine) throws IOException {
    return machine.type(
        "kubectl --namespace shop get deployment api --output"
            + " jsonpath='{.spec.template.metadata.annotations.tasuki\\.dev/restarted-by}'");
  }

  private static JsonNode show(Machine machine, String run) {
    try {
      return Json.mapper()
          .readTree(machine.type("tasuki show " + run + " --output json"))
          .path("view");
    } catch (IOException e) {
      throw new UncheckedIOException("tasuki show", e);
    }
  }

  private static BooleanSupplier ready(int port) {
    return () -> Http.ok("http://127.0.0.1:" + port + "/health/ready");
  }

  /** All that the page has people type in a step. */
  private static String type(Machine machine, InstallPage page, int step) throws IOException {
    StringBuilder said = new StringBuilder();
    for (String block : page.blocks(step, "sh")) {
      said.append(machine.type(block));
    }
    return said.toString();
  }
}
