package dev.tasuki.e2e.night;

import static dev.tasuki.sandbox.DemoPerson.HANAKO;
import static dev.tasuki.sandbox.DemoPerson.JIRO;
import static dev.tasuki.sandbox.DemoPerson.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.util.JsonFormat;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.incident.IncidentRegister;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.review.ReviewWorkflow;
import io.temporal.api.common.v1.Payloads;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where somebody outside its group could come upon a restricted incident and a run of it that
 * waits, on the real server. Each place shows what is not restricted, so that it is known to work.
 */
final class SeenFromOutside implements AutoCloseable {
  private final RealStage stage;
  private final Responders people;
  private final String incident;
  private final String run;
  private final WorkflowServiceStubs stubs;

  SeenFromOutside(RealStage stage, String incident, String run) {
    this.stage = stage;
    this.people = new Responders(stage);
    this.incident = incident;
    this.run = run;
    this.stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(stage.sandbox().temporalAddress())
                .build());
  }

  void nothingIsInListingsOrMetrics() {
    String other =
        Json.read(
                post(
                        JIRO,
                        "/api/v1/runs",
                        Map.of(
                            "runbook",
                            "release-revert",
                            "target",
                            "prod-a",
                            "mode",
                            "execute",
                            "reason",
                            "to compare"))
                    .body(),
                JsonNode.class)
            .path("id")
            .asText();
    String metrics =
        people.await(
            "the later run's question is counted",
            () -> Optional.of(metrics()).filter(it -> it.contains("runbook=\"release-revert\"")));
    assertThat(metrics)
        .contains("workflow_type=\"any\"")
        .doesNotContain("=\"node-empty\"", "runbook=\"other\"", "tasuki-incident", "INC-");
    for (String list : List.of("/api/v1/runs", "/api/v1/runs?state=waiting")) {
      assertThat(people.get(list, HANAKO).body()).contains(run);
      assertThat(people.get(list, JIRO).body()).doesNotContain(run, incident);
    }
    assertThat(people.get("/api/v1/runs", JIRO).body()).contains(other);
    String beginning = "/api/v1/runs/" + run.substring(run.lastIndexOf(':') + 1, run.length() - 2);
    assertThat(people.get(beginning, HANAKO).status()).isEqualTo(200);
    assertThat(people.get(beginning, JIRO).status()).isEqualTo(404);
    assertThat(
            post(
                    JIRO,
                    "/api/v1/runs/" + other + "/commands",
                    Map.of("wayOn", "abort", "reason", "seen"))
                .status())
        .isEqualTo(200);
  }

  private String metrics() {
    return Stream.of(
            stage.sandbox().ports().starterManagement(), stage.sandbox().ports().workerManagement())
        .map(port -> URI.create("http://127.0.0.1:" + port + "/metrics"))
        .map(uri -> Responders.send(HttpRequest.newBuilder(uri)).body())
        .collect(Collectors.joining());
  }

  void theCodecAndTheReviewOfABreakGlassShowNothing() throws IOException {
    OpenApproval asked =
        people
            .run(run, "asks", it -> !it.open().approvals().isEmpty())
            .open()
            .approvals()
            .getFirst();
    Map<String, Object> alone =
        Map.of(
            "gate",
            asked.gate(),
            "verdict",
            "approve",
            "revision",
            asked.revision(),
            "digest",
            asked.digest(),
            "breakGlass",
            true,
            "reason",
            RestrictedNight.SECRET);
    assertThat(post(JIRO, "/api/v1/runs/" + run + "/decisions", alone).status()).isEqualTo(404);
    assertThat(post(TARO, "/api/v1/runs/" + run + "/decisions", alone).status()).isEqualTo(200);
    String review = "/api/v1/runs/" + run + "/review";
    people.await(
        "a review", () -> Optional.of(people.get(review, HANAKO)).filter(it -> it.status() == 200));
    assertThat(people.get(review, JIRO).status()).isEqualTo(404);
    assertThat(post(JIRO, review, Map.of("note", "fine")).status()).isEqualTo(404);
    for (String workflow :
        List.of(run, ReviewWorkflow.idOf(run), IncidentWorkflow.idOf(incident))) {
      assertThat(decoded(HANAKO, workflow)).as(workflow).contains(RestrictedNight.SECRET);
      assertThat(decoded(JIRO, workflow)).as(workflow).doesNotContain(RestrictedNight.SECRET, run);
    }
    people.run(run, "has had its lock", it -> it.state().ended() || !it.changes().isEmpty());
    assertThat(people.get("/api/v1/locks", JIRO).body()).doesNotContain(run);
    assertThat(decoded(JIRO, LockWorkflow.idOf("prod-a/nodes")))
        .contains("prod-a/nodes")
        .doesNotContain(run);
    assertThat(decoded(JIRO, IncidentRegister.ID)).doesNotContain(RestrictedNight.SECRET, incident);
    assertThat(post(HANAKO, review, Map.of("note", "fine")).status()).isEqualTo(200);
  }

  /** What the codec gives back of the input and the signals of a workflow. */
  private String decoded(String person, String workflow) throws IOException {
    Payloads.Builder values = Payloads.newBuilder();
    WorkflowClient.newInstance(stubs)
        .fetchHistory(workflow)
        .getEvents()
        .forEach(event ->
            values
                .mergeFrom(event.getWorkflowExecutionStartedEventAttributes().getInput())
                .mergeFrom(event.getWorkflowExecutionSignaledEventAttributes().getInput()));
    StarterApi.Answer answer =
        stage
            .api()
            .post("/api/v1/codec/decode", stage.person(person), JsonFormat.printer().print(values));
    Payloads.Builder opened = Payloads.newBuilder();
    JsonFormat.parser().merge(answer.body(), opened);
    return opened.getPayloadsList().stream()
        .map(value -> value.getData().toStringUtf8())
        .collect(Collectors.joining());
  }

  void nothingIsInTheLogs() throws IOException {
    Map<String, Object> wrong =
        Map.of(
            "runbook",
            "node-empty",
            "target",
            "prod-a",
            "incident",
            incident,
            "parameters",
            Map.of("node", RestrictedNight.SECRET));
    assertThat(post(HANAKO, "/api/v1/runs", wrong).status()).isEqualTo(422);
    StringBuilder all = new StringBuilder();
    try (Stream<Path> logs = Files.list(stage.sandbox().folder().resolve("logs"))) {
      for (Path log : logs.toList()) {
        if (log.getFileName().toString().matches("(worker|starter).*")) {
          all.append(Files.readString(log));
        }
      }
    }
    assertThat(all.toString())
        .contains("\"event\":\"refused\"")
        .doesNotContain(RestrictedNight.SECRET, run)
        .doesNotContainIgnoringCase(incident);
  }

  private StarterApi.Answer post(String person, String path, Map<String, Object> body) {
    return stage.api().post(path, stage.person(person), Json.write(body));
  }

  @Override
  public void close() {
    stubs.shutdownNow();
  }
}
