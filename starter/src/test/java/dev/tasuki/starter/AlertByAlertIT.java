package dev.tasuki.starter;

import static dev.tasuki.starter.StarterFixture.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.starter.library.LibraryRunbooks;
import dev.tasuki.workflows.memory.MemoryWorkflow;
import dev.tasuki.workflows.memory.Remembered;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowOptions;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Posts to the shipped runbook, and to one with two triggers: no alert loses another one. */
final class AlertByAlertIT {
  private static final String SINCE = "2026-11-22T11:00:00Z";
  private static final String LONG_AGO = "2026-11-02T11:00:00Z";

  private static final String CONFIGURATION =
      """
      runbooks: [runbooks]
      shipped: [node-replace, incident-initial-response]
      clusters: { prod-a: { owner: "@sre" } }
      people: { members: { a: {}, b: {}, c: {} }, groups: { "@sre": [a, b, c], "@platform-sre": [a] } }
      """;

  private static final String LOOK =
      """
      runbook: look
      title: Look at the nodes
      category: node
      owner: "@sre"
      target: cluster
      parameters:
        node: { type: name, description: Node or instance }
      triggers:
        - source: alertmanager
          when: alert.labels.alertname == "Ill"
          target: ${alert.labels.cluster}
          with: { node: "${alert.labels.node}" }
        - source: alertmanager
          when: alert.labels.alertname == "Ill"
          target: ${alert.labels.cluster}
          with: { node: "${alert.labels.machine}" }
        - source: alertmanager
          when: alert.labels.alertname == "Hot" && double(alert.annotations.value) > 90.0
          target: ${alert.labels.cluster}
          with: { node: "${alert.labels.node}" }
      steps:
        - id: fleet
          action: kubernetes.list
          with: { kind: Node }
        - assert: size(steps.fleet.items) > 0
          message: No nodes.
      """;

  private static final String TRIAGE =
      """
      runbook: triage
      title: Look at what no other runbook takes
      category: triage
      owner: "@sre"
      target: cluster
      triggers:
        - source: alertmanager
          when: alert.labels.severity == "ticket"
          otherwise: true
          target: ${alert.labels.cluster}
      steps:
        - id: fleet
          action: kubernetes.list
          with: { kind: Node }
        - assert: size(steps.fleet.items) > 0
          message: No nodes.
      """;

  @TempDir private static Path folder;
  private static LibraryRunbooks runbooks;
  private static StarterFixture starter;

  @BeforeAll
  static void start() throws IOException {
    Files.createDirectory(folder.resolve("runbooks"));
    Files.writeString(folder.resolve("runbooks/look.yaml"), LOOK);
    Files.writeString(folder.resolve("runbooks/triage.yaml"), TRIAGE);
    Path file = Files.writeString(folder.resolve("tasuki.yml"), CONFIGURATION);
    runbooks =
        LibraryRunbooks.load(
            ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow(),
            Duration.ofDays(1));
    assertThat(runbooks.leftOut()).isEmpty();
    starter = StarterFixture.withRunbooks(runbooks);
  }

  @AfterAll
  static void stop() {
    starter.close();
    runbooks.close();
  }

  private static JsonNode post(AlertPost alerts) {
    HttpResponse<String> answer = starter.alert("am", alerts.body());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    return StarterFixture.json(answer);
  }

  private static Map<String, Object> labels(String... pairs) {
    Map<String, Object> labels = new TreeMap<>(Map.of("alertname", "KubeNodeNotReady"));
    IntStream.range(0, pairs.length / 2).forEach(i -> labels.put(pairs[2 * i], pairs[2 * i + 1]));
    return labels;
  }

  private static AlertPost one(Map<String, Object> labels, Map<String, Object> annotations) {
    return new AlertPost().with("firing", labels, annotations, SINCE);
  }

  private static List<String> all(JsonNode answer, String list, String field) {
    return StreamSupport.stream(answer.path(list).spliterator(), false)
        .map(item -> item.path(field).asText())
        .toList();
  }

  private static JsonNode view(JsonNode answer) {
    String id = answer.path("runs").path(0).path("id").asText();
    return StarterFixture.json(starter.get("/api/v1/runs/" + id, ALICE)).path("view");
  }

  private void saysWhy(Map<String, Object> labels, String code, String... words) {
    JsonNode answer = post(one(labels, Map.of()));
    assertThat(answer.path("runs")).isEmpty();
    assertThat(all(answer, "notStarted", "runbook")).containsExactly("node-replace");
    assertThat(all(answer, "notStarted", "alert")).containsExactly("KubeNodeNotReady");
    assertThat(all(answer, "notStarted", "code")).containsExactly(code);
    assertThat(all(answer, "notStarted", "message").getFirst()).contains(words);
  }

  @Test
  void anAlertThatStartsNothingIsAnsweredWithTheRunbookAndWhatIsMissing() {
    double failed = counted("trigger-failed");
    double unknown = counted("target-unknown");
    saysWhy(labels("cluster", "prod-a"), "TSK201", "no label \"node\"", "parameter \"node\"");
    saysWhy(labels("cluster", "Prod-A", "node", "n1"), "TSK303", "\"Prod-A\"", "prod-a");
    saysWhy(labels("cluster", "prod-b", "node", "n1"), "TSK319", "\"prod-b\"", "alerts.am.targets");
    saysWhy(labels("cluster", "prod-a", "node", "10.0.1.16:9100"), "TSK303", "10.0.1.16:9100");
    assertThat(counted("trigger-failed")).isEqualTo(failed + 1);
    assertThat(counted("target-unknown")).isEqualTo(unknown + 1);
  }

  private static double counted(String outcome) {
    String series = "tasuki_alerts_total{integration=\"am\",outcome=\"%s\"} ".formatted(outcome);
    return starter
        .manage("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .sum();
  }

  @Test
  void anAlertWithoutAClusterIsAboutTheOnlyTargetOfItsIntegration() {
    JsonNode run = view(post(one(labels("node", "unlabelled-1"), Map.of())));
    assertThat(run.at("/target/name").asText()).isEqualTo("prod-a");
  }

  @Test
  void whatNoOtherRunbookTakesGoesToTheOneForTheRest() {
    Map<String, Object> rest = labels("cluster", "prod-a", "severity", "ticket", "node", "rest-1");
    assertThat(view(post(one(rest, Map.of()))).path("runbook").asText()).isEqualTo("node-replace");
    rest.put("alertname", "NobodyKnowsThis");
    assertThat(view(post(one(rest, Map.of()))).path("runbook").asText()).isEqualTo("triage");
    rest.put("severity", "Critical");
    assertThat(view(post(one(rest, Map.of()))).path("runbook").asText())
        .isEqualTo("incident-initial-response");
  }

  @Test
  void anOptionalValueThatIsWrongStartsNoRunWithTheDefault() {
    int node = 0;
    for (String wrong :
        List.of("300", "5 min", "", "90d", "soon", "１０ｍ", "10m\u00A0", "10m,20m", "\"10m\"")) {
      node++;
      JsonNode answer =
          post(
              one(
                  labels("cluster", "prod-a", "node", "patient-" + node),
                  Map.of("tasuki_patience", wrong, "tasuki_steady", "7s")));
      assertThat(all(answer, "runs", "id"))
          .as(wrong)
          .noneMatch(id -> id.startsWith("node-replace:"));
      assertThat(answer.at("/notStarted/0/message").asText())
          .contains("patience", "\"" + wrong.replace("\u00A0", "\\u00A0") + "\"");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ｐｒｏｄ－ａ, n1, ｐｒｏｄ－ａ",
    "prod_a, n1, prod_a",
    "'prod-a,prod-b', n1, 'prod-a,prod-b'",
    "prod-a, ｎ１, ｎ１",
    "prod-a, N1.Example, N1.Example"
  })
  void whatALabelSaysWronglyIsToldAsItIsWritten(String cluster, String node, String told) {
    HttpResponse<String> answer =
        starter.alert("am-careful", one(labels("cluster", cluster, "node", node), Map.of()).body());
    JsonNode said = StarterFixture.json(answer);
    assertThat(said.path("runs")).as(answer.body()).isEmpty();
    assertThat(all(said, "notStarted", "runbook")).containsExactly("node-replace");
    assertThat(all(said, "notStarted", "code")).containsExactly("TSK303");
    assertThat(all(said, "notStarted", "message").getFirst()).contains(told);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void anAlertThatNamesAForeignClusterIsRefusedAloneWhereverItStands(int place) {
    AlertPost post = new AlertPost();
    for (int i = 0; i < 3; i++) {
      String cluster = i == place ? "prod-b" : "prod-a";
      String node = "foreign-" + place + "-" + i;
      post.with("firing", labels("cluster", cluster, "node", node), Map.of(), SINCE);
    }
    JsonNode answer = post(post);
    assertThat(all(answer, "runs", "state")).containsExactly("started", "started");
    assertThat(all(answer, "notStarted", "code")).containsExactly("TSK319");
  }

  @Test
  void whatIsWrongWithOneAlertDoesNotStopTheOthersOfItsPost() {
    AlertPost post =
        new AlertPost()
            .with("firing", labels("cluster", "prod-b", "node", "n1"), Map.of(), SINCE)
            .with("firing", labels("cluster", "prod-a", "node", "mixed-1"), Map.of(), SINCE)
            .with("firing", labels("cluster", "nowhere", "node", "n2"), Map.of(), SINCE)
            .with("firing", labels("cluster", "prod-a"), Map.of(), SINCE)
            .with("firing", labels("cluster", "prod-a", "node", "n3"), Map.of(), "yesterday")
            .with("burning", labels("cluster", "prod-a", "node", "n4"), Map.of(), SINCE)
            .with("firing", labels("cluster", "prod-a", "node", "mixed-2"), Map.of(), SINCE);
    JsonNode answer = post(post);
    assertThat(all(answer, "runs", "state")).containsExactly("started", "started");
    assertThat(all(answer, "notStarted", "code"))
        .containsExactlyInAnyOrder("TSK319", "TSK303", "TSK201", "TSK301", "TSK301");
    assertThat(all(answer, "notStarted", "message").toString())
        .contains("\"yesterday\"", "burning");
  }

  @Test
  void anAnswerCountsTheRefusalsThatItDoesNotList() {
    AlertPost post = AlertPost.firing("Unanswered", "prod-a", "n1");
    for (int i = 0; i < 103; i++) {
      post.with("firing", labels("cluster", "prod-a", "node", "n1"), Map.of(), "day " + i);
    }
    JsonNode answer = post(post);
    assertThat(answer.path("notStarted")).hasSize(100);
    assertThat(answer.path("moreNotStarted").asInt()).isEqualTo(3);
  }

  @Test
  void aTriggerThatLacksALabelDoesNotStopTheNext() {
    Map<String, Object> ill = labels("alertname", "Ill", "cluster", "prod-a", "machine", "m1");
    JsonNode answer = post(one(ill, Map.of()));
    assertThat(all(answer, "runs", "state")).containsExactly("started");
    assertThat(view(answer).path("parameters").path("node").asText()).isEqualTo("m1");
    assertThat(all(answer, "notStarted", "message").getFirst()).contains("no label \"node\"");
  }

  @Test
  void aConditionThatCannotReadAValueSaysSoAndOneThatLacksItDoesNotFit() {
    Map<String, Object> hot = labels("alertname", "Hot", "cluster", "prod-a", "node", "h1");
    assertThat(all(post(one(hot, Map.of("value", "97.3"))), "runs", "state"))
        .containsExactly("started");
    assertThat(all(post(one(hot, Map.of("value", "much"))), "notStarted", "runbook"))
        .containsExactly("look");
    assertThat(post(one(hot, Map.of())).toString()).isEqualTo("{\"runs\":[]}");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1_001})
  void aPostOfNoneOneOrManyAlertsIsTaken(int size) {
    AlertPost post = new AlertPost();
    for (int i = 1; i <= size; i++) {
      String name = i == size ? "KubeNodeNotReady" : "Other";
      String node = "of-" + size + "-" + i;
      post.with(
          "firing", labels("alertname", name, "cluster", "prod-a", "node", node), Map.of(), SINCE);
    }
    assertThat(all(post(post), "runs", "state"))
        .isEqualTo(size == 0 ? List.of() : List.of("started"));
  }

  @Test
  void aStormOfAThousandLongAlertsIsTakenWhole() {
    AlertPost storm = new AlertPost();
    String text = "The node has been unready for more than 15 minutes. ".repeat(60);
    for (int i = 0; i < 1_500; i++) {
      storm.with(
          "firing",
          labels("alertname", "Other", "cluster", "prod-a", "node", "s" + i),
          Map.of("description", text),
          SINCE);
    }
    storm.with("firing", labels("cluster", "prod-a", "node", "last-of-storm"), Map.of(), SINCE);
    assertThat(storm.body().length()).isGreaterThan(4 * 1024 * 1024);
    // A slow machine asks for the post again, which then joins the run of the first one.
    assertThat(all(post(storm), "runs", "state")).singleElement().isIn("started", "joined");
  }

  @Test
  void whatIsBeyondTheMostAlertsOfAPostIsLeftOutAndTheOthersAreTaken() {
    AlertPost storm =
        new AlertPost()
            .with("firing", labels("cluster", "prod-a", "node", "first-of-many"), Map.of(), SINCE);
    IntStream.range(0, 10_050)
        .forEach(_ -> storm.with("resolved", labels("alertname", "Other"), Map.of(), SINCE));
    // A slow machine asks for the post again, and Alertmanager would send it.
    HttpResponse<String> answer = starter.alert("am", storm.body());
    for (int sent = 1; answer.statusCode() == 503 && sent < 8; sent++) {
      answer = starter.alert("am", storm.body());
    }
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    assertThat(all(StarterFixture.json(answer), "runs", "state"))
        .singleElement()
        .isIn("started", "joined");
  }

  @Test
  void anAlertWhoseRunTemporalHasForgottenStartsNoOther() {
    AlertPost old =
        new AlertPost()
            .with("firing", labels("cluster", "prod-a", "node", "old-1"), Map.of(), LONG_AGO);
    String id = all(post(old), "runs", "id").getFirst();
    starter.post(
        "/api/v1/runs/" + id + "/commands",
        ALICE,
        "{\"wayOn\":\"abort\",\"reason\":\"test\",\"clickId\":\"c1\"}");
    starter.client.newUntypedWorkflowStub(id).getResult(Object.class);
    assertThat(all(post(old), "runs", "state")).containsExactly("joined");
    String memory = MemoryWorkflow.idOf(id);
    assertThat(starter.client.newUntypedWorkflowStub(memory).describe().getStatus())
        .as("it is remembered beside the run, which Temporal forgets")
        .isEqualTo(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
  }

  @Test
  void whatIsRememberedOfAnAlertCountsWhereTheRunItselfIsGone() {
    AlertPost old =
        new AlertPost()
            .with("firing", labels("cluster", "prod-a", "node", "old-2"), Map.of(), LONG_AGO);
    try (StarterFixture elsewhere = StarterFixture.withRunbooks(runbooks)) {
      HttpResponse<String> there = elsewhere.alert("am", old.body());
      String id = all(StarterFixture.json(there), "runs", "id").getFirst();
      starter
          .client
          .newUntypedWorkflowStub(
              MemoryWorkflow.TYPE,
              WorkflowOptions.newBuilder()
                  .setWorkflowId(MemoryWorkflow.idOf(id))
                  .setTaskQueue(TaskQueues.DEFAULT)
                  .build())
          .start(new Remembered(Duration.ofDays(7), Optional.empty()));
      long before = starter.openRuns();
      JsonNode answer = post(old);
      assertThat(all(answer, "runs", "id")).containsExactly(id);
      assertThat(all(answer, "runs", "state")).containsExactly("joined");
      assertThat(starter.openRuns()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @CsvSource({"one-long, 1, 300000, x", "many-short, 600, 1, x", "wide, 40, 5000, 障🔥"})
  void anAlertWithHugeAnnotationsStartsItsRun(String node, int count, int length, String sign) {
    Map<String, Object> annotations = new TreeMap<>(Map.of("summary", sign.repeat(length)));
    IntStream.range(0, count).forEach(i -> annotations.put("note" + i, sign.repeat(length)));

    JsonNode answer = post(one(labels("cluster", "prod-a", "node", node), annotations));

    assertThat(all(answer, "runs", "state")).as("%s", answer).containsExactly("started");
  }

  @Test
  void aLabelThatTheTriggerReadsIsFoundBehindHundredsOfOthers() {
    Map<String, Object> labels = labels("cluster", "prod-a", "node", "labelled");
    IntStream.range(0, 300).forEach(i -> labels.put("label_feature_" + i, "true"));

    JsonNode answer = post(one(labels, Map.of()));

    assertThat(all(answer, "runs", "state")).as("%s", answer).containsExactly("started");
  }
}
