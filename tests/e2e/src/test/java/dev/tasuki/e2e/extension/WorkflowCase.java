package dev.tasuki.e2e.extension;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/**
 * The workers of {@code examples/workflow}. The Java workflow ends while Tasuki's worker is down,
 * and the Python one outlasts that. A user starts the first run, and the example's workflow {@code
 * RunRunbook} starts the second.
 */
final class WorkflowCase implements ExtensionCase {

  private static final String TOKEN = "token-of-the-workflow-that-starts-a-runbook";
  private static final String CALLER = "--workflow-id=caller";
  private static final String REQUEST =
      """
      {"runbook": "invoicing-queue-drain", "mode": "execute", "reason": "test", "parameters": {"queue": "invoices"}}
      """;

  private final ExampleNamespace java;
  private final ExampleNamespace python;
  private final StartRelay relay;
  private String javaRun = "";
  private String pythonRun = "";

  WorkflowCase(TeamInstallation team) throws IOException {
    java = new ExampleNamespace(team, "billing");
    python = new ExampleNamespace(team, "invoicing");
    relay = new StartRelay(team.starterUrl());
  }

  @Override
  public void prepare(TeamInstallation team) throws IOException {
    java.create();
    python.create();
    team.configure(java.renamed("workflows.yml"));
    team.configure(python.renamed("workflows.yml").replace("workflows:\n", ""));
    team.configure(
        """
        api:
          clients:
            invoicing: { tokens: [{ hash: "%s", expires: %s }], runbooks: [invoicing-queue-drain], targets: [], modes: [execute] }
        """
            .formatted(Json.digestOfText(TOKEN), LocalDate.now(ZoneOffset.UTC).plusDays(2)));

    Path project = team.released("examples/workflow/java");
    team.maven(project, "compile", "dependency:copy-dependencies");
    java.startWorker(
        "JDK_JAVA_OPTIONS=" + SharedRelease.QUICK_JVM,
        System.getProperty("java.home") + "/bin/java",
        "-cp",
        project + "/target/classes:" + project + "/target/dependency/*",
        "com.example.billing.BillingWorker");

    Path sources = team.released("examples/workflow/python");
    Path installed =
        OtherPrograms.fetch(
            tools -> tools.pythonWith("temporalio", sources.resolve("requirements.txt")));
    python.startWorker(
        "TASUKI_SERVER=" + relay.url(),
        "TASUKI_TOKEN=" + TOKEN,
        "no_proxy=127.0.0.1",
        installed + "/bin/python",
        sources + "/worker.py");
  }

  @Override
  public void reachMidChange(TeamInstallation team) {
    python.temporal(
        "workflow", "start", CALLER, "--type=RunRunbook", "--task-queue=ops", "--input", REQUEST);
    javaRun = team.start(java.runbook(), "queue=invoices");
    pythonRun = relay.awaitStarts(2).getFirst().id();
    approve(team, java, javaRun);
    approve(team, python, pythonRun);
  }

  private static void approve(TeamInstallation team, ExampleNamespace namespace, String run) {
    team.await(run, view -> !view.open().approvals().isEmpty());
    assertThat(namespace.executions("DrainQueue")).isEmpty();
    assertThat(team.approveInConsole(run)).contains("DrainQueue", "invoices");
    namespace.awaitOnly("DrainQueue", "RUNNING");
  }

  @Override
  public void whileWorkerIsDown(TeamInstallation team) throws IOException {
    java.releaseQueue();
    java.awaitOnly("DrainQueue", "COMPLETED");
  }

  @Override
  public void finish(TeamInstallation team) throws IOException {
    assertDrained(team, java, javaRun);
    python.awaitOnly("DrainQueue", "RUNNING");
    python.releaseQueue();
    team.tasuki("abort", javaRun, "--undo", "--reason", "test");

    assertDrained(team, python, pythonRun);
    team.tasuki("answer", pythonRun, "consumer", "recovered=false");

    assertUndone(team, java, javaRun, RunState.ABORTED);
    assertUndone(team, python, pythonRun, RunState.REFUSED);
    assertThatTheCallerStartedOneRun();
  }

  private static void assertDrained(TeamInstallation team, ExampleNamespace namespace, String run) {
    team.await(run, view -> !view.open().forms().isEmpty());
    assertThat(namespace.queue()).isEmptyDirectory();
    String workflow = namespace.awaitOnly("DrainQueue", "COMPLETED");
    assertThat(team.consolePage(run))
        .contains(
            "Messages moved aside: 2.",
            "/namespaces/" + namespace.name() + "/workflows/" + workflow);
  }

  private static void assertUndone(
      TeamInstallation team, ExampleNamespace namespace, String run, RunState outcome) {
    RunView ended = team.await(run, view -> view.state().ended());
    assertThat(ended.state()).isEqualTo(outcome);
    assertThat(namespace.queue().toFile().list()).containsExactlyInAnyOrder("1.json", "2.json");
    namespace.awaitOnly("RefillQueue", "COMPLETED");
    namespace.awaitOnly("DrainQueue", "COMPLETED");
  }

  /** After the reset, the caller sends its request once more, for a run that has ended. */
  private void assertThatTheCallerStartedOneRun() {
    assertCallersOutcome();
    assertThat(python.temporal("workflow", "show", CALLER, "--detailed"))
        .contains(pythonRun)
        .doesNotContain(TOKEN);

    int before = relay.awaitStarts(2).size();
    python.temporal("workflow", "reset", CALLER, "--type=FirstWorkflowTask", "--reason=test");
    List<StartAnswer> starts = relay.awaitStarts(before + 1);
    assertThat(starts).extracting(StartAnswer::id).containsOnly(pythonRun);
    assertThat(starts.stream().skip(1)).allMatch(StartAnswer::joined);
    assertCallersOutcome();
  }

  private void assertCallersOutcome() {
    JsonNode ended =
        Json.read(python.temporal("workflow", "result", CALLER, "--output=json"), JsonNode.class);
    assertThat(ended.at("/result/run").asText()).isEqualTo(pythonRun);
    assertThat(ended.at("/result/state").asText()).isEqualTo("refused");
  }

  @Override
  public void close() {
    relay.close();
  }
}
