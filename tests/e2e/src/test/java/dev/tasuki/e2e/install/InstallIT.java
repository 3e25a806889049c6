package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Each step of the page does what the page says, down to the change and its evidence. */
@ExtendWith(NeedsAControlPlane.class)
final class InstallIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String CONFIGURATION = "/etc/tasuki/tasuki.yml";

  private final MarkdownPage page = MarkdownPage.of("docs/start/production.md");
  private final int starterPort = Ports.free();
  private final int starterManagement = Ports.free();
  private final int workerManagement = Ports.free();

  @TempDir Path folder;
  private Machine machine;

  @BeforeEach
  void provideAMachine() throws IOException {
    machine = new Machine(Files.createDirectory(folder.resolve("machine")));
    machine.downloadRelease();
    ClassArchives.shared()
        .copyTo(machine.classArchives(), "{tasuki,tasuki-client,worker,starter}.jsa");
    machine.classArchives().lend("worker", "worker_doctor");
    machine.classArchives().lend("starter", "starter_doctor", "namespace_setup");
    machine.called("localhost:8080", "localhost:" + starterPort);
    machine.called("localhost:9090", "localhost:" + starterManagement);
    machine.called("localhost:9091", "localhost:" + workerManagement);
    machine.variable("TASUKI_SERVER", "http://localhost:" + starterPort);
  }

  @Test
  void fromTheArchiveToAnApprovedChangeAndItsVerifiedEvidence() throws IOException {
    KubernetesPrograms programs = OtherPrograms.fetch(ToolsCache::fetchKubernetes);
    Path temporal = OtherPrograms.fetch(ToolsCache::fetch).temporal();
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
      var _ = cluster.nodes("node-", 1);
      machine.administer(cluster, programs.kubectl());
      machine.program("temporal", temporal);
      machine.called("temporal.example.com:7233", server.address());
      machine.handOver();
      machine.type(
          """
          kubectl create namespace shop
          kubectl --namespace shop create deployment api --image=registry.example/api:1
          """);

      unpackAndDescribe();
      makeIdentitiesAndKeys();
      String outsider = makeTokens();
      assertSeen(6, typeStep(6), "No problems found.");
      machine.type(commands(7).getFirst().replaceAll("(?m)^curl.*$", ""));
      try (ChildProcess worker = machine.service("worker");
          ChildProcess starter = machine.service("starter")) {
        worker.awaitReady(PATIENCE, ready(workerManagement));
        starter.awaitReady(PATIENCE, ready(starterManagement));
        assertHealthAsShown();
        String run = sendAlert();
        assertCannotAbort(outsider, run);
        approve(run);
        exportEvidence(run);
      }
      enableMoreRunbooks();
    }
  }

  /** Steps 1 and 2. */
  private void unpackAndDescribe() throws IOException {
    assertThat(typeStep(1)).contains("tasuki " + Release.VERSION);
    machine.type(commands(2).getFirst());
    Files.writeString(
        machine.file(CONFIGURATION),
        machine.here(step(2).blocks("yaml").getFirst())
            + "starter: { port: %d, management-port: %d }\nworker: { management-port: %d }\n"
                .formatted(starterPort, starterManagement, workerManagement));
    assertSeen(2, machine.type(commands(2).getLast()), "no problems");
  }

  /** Steps 3 and 4. */
  private void makeIdentitiesAndKeys() throws IOException {
    machine.type(ShownConfiguration.SERVICE_ACCOUNTS.text());
    assertSeen(3, machine.type(commands(3).getLast()), "Context \"changes\" created.");
    machine.handOver();
    String printed = typeStep(4);
    assertThat(printed).contains("added TasukiTags");
    machine.called("PUBLIC_KEY", found("public key of the journal: (\\S+)", printed));
    assertThat(machine.file(CONFIGURATION)).content().contains("# made in step 3");
  }

  /** Step 5; from here on ben types. Returns the token of a further member, who is in no group. */
  private String makeTokens() {
    List<String> lines = commands(5).getFirst().lines().toList();
    var _ = tokenOf(lines.get(0));
    machine.variable("TASUKI_TOKEN", tokenOf(lines.get(1)));
    lines.stream().skip(2).forEach(machine::type);
    return tokenOf(lines.get(1).replace("ben", "chie"));
  }

  private String tokenOf(String command) {
    return found("(?m)^(tsk_\\S+)$", machine.type(command));
  }

  /** Step 7. */
  private void assertHealthAsShown() {
    String answers = machine.type(found("(?m)^(curl.*)$", commands(7).getFirst()));
    assertThat(answers)
        .containsSubsequence(
            step(7).codeSpans().stream().filter(span -> span.startsWith("\"status\"")).toList());
  }

  /** Step 9. */
  private String sendAlert() {
    String answer = typeStep(9);
    assertSeen(9, answer, "202 Accepted");
    List<String> runs =
        Json.read(answer.substring(answer.indexOf("{\"")), JsonNode.class).findValuesAsText("id");
    assertThat(runs).singleElement().asString().startsWith("restart-deployment:staging:");
    String run = runs.getFirst();
    assertThat(Await.until(PATIENCE, () -> !poll(run).at("/questions/0").isMissingNode()))
        .as("it asks for approval")
        .isTrue();
    assertThat(machine.type("tasuki runs")).contains("waiting");
    return run;
  }

  private void assertCannotAbort(String token, String run) {
    ProgramOutput refused =
        machine.attempt("TASUKI_TOKEN=%s tasuki abort %s --reason mine".formatted(token, run));
    assertThat(refused.code()).as(refused.text()).isNotZero();
    assertThat(refused.text()).contains("chie", "command");
  }

  /** Step 10. */
  private void approve(String run) {
    assertThat(restartedBy()).isEmpty();
    String digest = show(run).at("/questions/0/digest").asText();

    machine.type("tasuki approve %s --digest %s".formatted(run, digest));

    assertThat(Await.until(PATIENCE, () -> poll(run).path("state").asText().equals("done")))
        .as("it ends well")
        .isTrue();
    assertThat(restartedBy()).isNotEmpty();
  }

  /** Step 11. */
  private void exportEvidence(String run) throws IOException {
    assertThat(machine.type("tasuki show " + run)).contains("ben");
    machine.called(" RUN ", " " + run + " ");
    List<String> lines = commands(11).getFirst().lines().toList();
    assertThat(Await.until(PATIENCE, () -> journalledEnd(run).contains(run))).isTrue();
    machine.type(lines.getFirst());

    assertSeen(11, machine.type(lines.getLast()), "from its start to its end");

    try (FileSystem zip = FileSystems.newFileSystem(machine.file("/var/lib/tasuki/run.zip"))) {
      Path report = zip.getPath("evidence.html");
      String text = Files.readString(report);
      assertThat(text).contains("ben", "The Deployment before the restart");
      Files.writeString(report, text.replace("ben", "aiko"));
    }
    machine.handOver();
    ProgramOutput changed = machine.attempt(lines.getLast());
    assertThat(changed.code()).as(changed.text()).isEqualTo(1);
    assertThat(changed.text()).contains("evidence.html");
  }

  private String journalledEnd(String run) {
    return machine.type(
        "tasuki audit --config %s --run %s --kind end --output json".formatted(CONFIGURATION, run));
  }

  /** Step 12. */
  private void enableMoreRunbooks() throws IOException {
    String shipped = step(12).blocks("yaml").getFirst();
    configure(text -> text.replaceFirst("(?m)^shipped:.*\n", shipped));

    ProgramOutput early = machine.attempt("tasuki doctor --only worker --config " + CONFIGURATION);

    assertThat(early.code()).as(early.text()).isEqualTo(1);
    assertThat(early.text())
        .containsSubsequence("Works:", "Problems that", "1 of 2 runbooks, such as release-rollback")
        .doesNotContain("No problems found");
    assertSeen(12, typeStep(12), "No problems found.");
  }

  /** The page promises these words in this step, and they were printed. */
  private void assertSeen(int step, String printed, String words) {
    assertThat(step(step).codeSpans()).contains(words);
    assertThat(printed).contains(words);
  }

  /** Which run restarted the Deployment; empty if none did. */
  private String restartedBy() {
    return machine.type(
        "kubectl --namespace shop get deployment api --output"
            + " jsonpath='{.spec.template.metadata.annotations.tasuki\\.dev/restarted-by}'");
  }

  private JsonNode show(String run) {
    return Json.read(machine.type("tasuki show " + run + " --output json"), JsonNode.class)
        .path("view");
  }

  /** As {@link #show}, without starting a JVM. The view is missing while no worker answers. */
  private JsonNode poll(String run) {
    String answer =
        machine.type(
            "curl -sS -H \"Authorization: Bearer $TASUKI_TOKEN\" $TASUKI_SERVER/api/v1/runs/"
                + run);
    return Json.read(answer, JsonNode.class).path("view");
  }

  private void configure(UnaryOperator<String> edit) throws IOException {
    Path file = machine.file(CONFIGURATION);
    Files.writeString(file, edit.apply(Files.readString(file)));
  }

  private static BooleanSupplier ready(int port) {
    return () -> Http.ok("http://127.0.0.1:" + port + "/health/ready");
  }

  private static String found(String group, String text) {
    return Pattern.compile(group)
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + group + " in:\n" + text))
        .group(1);
  }

  private MarkdownPage step(int number) {
    return page.section(number + ". ");
  }

  private List<String> commands(int step) {
    return step(step).blocks("sh");
  }

  private String typeStep(int step) {
    return machine.type(String.join("", commands(step)));
  }
}
