package dev.tasuki.e2e.extension;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A copy of {@code examples/workflow}, with a Temporal namespace and a queue of its own. */
record ExampleNamespace(TeamInstallation team, String name) {

  /** Creates them. A consumer holds the queue, so that a drain waits for {@link #releaseQueue}. */
  void create() throws IOException {
    temporal("operator", "namespace", "create");
    Files.createDirectories(queue());
    for (String file : List.of("1.json", "2.json", "consumer.lock")) {
      Files.writeString(queue().resolve(file), "{}");
    }
    for (String ending : List.of(".yaml", ".test.yaml")) {
      Files.writeString(
          team.file("runbooks/" + runbook() + ending),
          renamed("runbooks/billing-queue-drain" + ending));
    }
  }

  /** Returns a file of the example, with this namespace in place of {@code billing}. */
  String renamed(String file) throws IOException {
    return Files.readString(team.released("examples/workflow/" + file)).replace("billing", name);
  }

  String runbook() {
    return name + "-queue-drain";
  }

  Path queue() {
    return team.file(name + "/queues/invoices");
  }

  void releaseQueue() throws IOException {
    Files.delete(queue().resolve("consumer.lock"));
  }

  /** The command can begin with variables, as for {@code env}. */
  void startWorker(String... command) {
    Stream<String> inFolder =
        Stream.of(
            "sh",
            "-c",
            "cd \"$0\" && exec env \"$@\"",
            team.file(name).toString(),
            "TEMPORAL_ADDRESS=" + team.temporalAddress(),
            "TEMPORAL_NAMESPACE=" + name);
    team.launch(name, Stream.concat(inFolder, Stream.of(command)).toArray(String[]::new));
  }

  /** Returns the executions of a workflow type. */
  JsonNode executions(String type) {
    Visitor.Seen listed =
        new Visitor(team.temporalUrl())
            .get("/api/v1/namespaces/" + name + "/workflows?query=WorkflowType%3D'" + type + "'");
    assertThat(listed.status()).as(listed.html()).isEqualTo(200);
    return Json.read(listed.html(), JsonNode.class).path("executions");
  }

  /**
   * Waits for a status, asserts that the type was started only once, and returns the workflow id.
   */
  String awaitOnly(String type, String status) {
    String wanted = "WORKFLOW_EXECUTION_STATUS_" + status;
    var _ =
        Await.until(
            TeamInstallation.PATIENCE,
            () -> executions(type).findValuesAsText("status").contains(wanted));
    JsonNode executions = executions(type);
    assertThat(executions.findValuesAsText("status"))
        .as("%s in %s", type, name)
        .containsExactly(wanted);
    return executions.at("/0/execution/workflowId").asText();
  }

  String temporal(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--address", team.temporalAddress(), "--namespace", name));
    String program = OtherPrograms.fetch(ToolsCache::fetch).temporal().toString();
    return team.run(team.file(""), program, all.toArray(String[]::new)).ofSuccess();
  }
}
