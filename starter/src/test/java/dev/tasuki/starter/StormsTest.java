package dev.tasuki.starter;

import static dev.tasuki.starter.StarterFixture.ALICE;
import static dev.tasuki.starter.StarterFixture.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.breaker.StormAsk;
import dev.tasuki.runs.breaker.StormAsks;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.runs.breaker.StormLimits;
import dev.tasuki.runs.breaker.StormRulings;
import dev.tasuki.runs.breaker.Storms;
import dev.tasuki.workflows.breaker.BreakerWorkflow;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What alerts may start, and what they only propose. */
final class StormsTest {
  private static final Storms THREE =
      new Storms(
          new StormLimits(3, Duration.ofHours(1), 2, Duration.ofMinutes(10)), new TreeMap<>());
  private static final String CLOSE =
      "{\"runbook\":\"node-replace\",\"target\":\"prod-a\",\"reason\":\"mended\"}";

  @AutoClose private final StarterFixture starter = StarterFixture.withWorker(THREE);

  private static String alert(String node) {
    return AlertPost.firing("KubeNodeNotReady", "prod-a", node).body();
  }

  private JsonNode post(String body) {
    HttpResponse<String> answer = starter.alert("am", body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    return StarterFixture.json(answer);
  }

  private static List<String> states(JsonNode answer) {
    return StreamSupport.stream(answer.path("runs").spliterator(), false)
        .map(run -> run.path("state").asText())
        .toList();
  }

  private static String code(JsonNode answer) {
    return answer.path("heldBack").path(0).path("code").asText();
  }

  private StormBoard board() {
    return starter
        .client
        .newUntypedWorkflowStub(BreakerWorkflow.idOf("prod-a"))
        .query(BreakerWorkflow.BOARD, StormBoard.class);
  }

  private HttpResponse<String> close(String token, String body) {
    return starter.post("/api/v1/breakers/close", token, body);
  }

  @Test
  void twoHundredAlertsInOnePostStartNoMoreThanTheLimitAndTheSenderIsToldWhy() {
    AlertPost storm = new AlertPost();
    IntStream.range(0, 200)
        .forEach(i -> storm.with("firing", "KubeNodeNotReady", "prod-a", "n" + i));
    JsonNode answer = post(storm.body());
    assertThat(states(answer)).containsExactly("started", "started", "started");
    assertThat(answer.path("heldBack")).hasSize(197);
    JsonNode first = answer.path("heldBack").path(0);
    assertThat(first.path("code").asText()).isEqualTo("TSK336");
    assertThat(first.path("message").asText())
        .contains("3 times within an hour")
        .contains("tasuki breakers close node-replace --target prod-a");
    assertThat(first.path("command").asText())
        .isEqualTo("/runbook start node-replace node=n3 target=prod-a mode=execute");
    assertThat(starter.openRuns()).as("three runs and their breaker").isEqualTo(4);
    assertThat(states(post(storm.body()))).as("again").containsOnly("joined").hasSize(3);
    assertThat(starter.manage("/metrics").body())
        .contains("tasuki_alerts_total{integration=\"am\",outcome=\"held-back-storm\"}");
  }

  @Test
  void postsBesideEachOtherAtTwoStartersShareOneCount() {
    List<JsonNode> answers;
    try (StarterServer second = StarterFixture.start(starter.beside());
        ExecutorService senders = Executors.newFixedThreadPool(8)) {
      assertThat(second.port()).isPositive();
      answers =
          IntStream.range(0, 40)
              .mapToObj(i ->
                  CompletableFuture.supplyAsync(
                      () ->
                          StarterFixture.json(
                              starter.alert(
                                  i % 2 == 0 ? starter.configuration() : starter.beside(),
                                  "am",
                                  alert("n" + i))),
                      senders))
              .toList()
              .stream()
              .map(CompletableFuture::join)
              .toList();
    }
    assertThat(answers.stream().flatMap(answer -> states(answer).stream())).hasSize(3);
    assertThat(answers.stream().filter(answer -> code(answer).equals("TSK336"))).hasSize(37);
  }

  @Test
  void aStarterThatBeginsInTheMiddleHoldsBackWhatTheOneBeforeItWouldHave() {
    IntStream.range(0, 3).forEach(i -> post(alert("n" + i)));
    try (StarterServer next = StarterFixture.start(starter.beside())) {
      assertThat(next.port()).isPositive();
      HttpResponse<String> answer = starter.alert(starter.beside(), "am", alert("n4"));
      assertThat(code(StarterFixture.json(answer))).isEqualTo("TSK336");
    }
  }

  @Test
  void aRunThatAKilledStarterWasAllowedAndDidNotBeginIsStartedWhenItsAlertIsSentAgain() {
    String lost = alert("lost");
    String run;
    try (StarterFixture other = StarterFixture.withWorker(THREE)) {
      HttpResponse<String> answer = other.alert("am", lost);
      run = StarterFixture.json(answer).path("runs").path(0).path("id").asText();
    }
    post(alert("n0"));
    post(alert("n1"));
    StormAsk ask =
        new StormAsk(
            "node-replace", run, "KubeNodeNotReady", true, List.of(), "", THREE.of("node-replace"));
    StormRulings rulings =
        starter
            .client
            .newUntypedWorkflowStub(BreakerWorkflow.idOf("prod-a"))
            .update(
                BreakerWorkflow.ASK,
                StormRulings.class,
                new StormAsks("prod-a", List.of(ask), false));
    assertThat(rulings.admitted()).containsExactly(run);

    assertThat(code(post(alert("n2")))).isEqualTo("TSK336");
    assertThat(states(post(lost))).containsExactly("started");
  }

  @Test
  void aPersonStartsWhatAlertsMayNot() {
    IntStream.range(0, 4).forEach(i -> post(alert("n" + i)));
    HttpResponse<String> started =
        starter.post(
            "/api/v1/runs",
            ALICE,
            "{\"runbook\":\"node-replace\",\"target\":\"prod-a\",\"parameters\":{\"node\":\"n3\"},\"mode\":\"execute\"}");
    assertThat(started.statusCode()).as(started.body()).isEqualTo(202);
  }

  @Test
  void whoMayExecuteItClosesTheBreakerWithAReasonAndItIsCountedAnew() {
    assertThat(StarterFixture.json(close(ALICE, CLOSE)).path("code").asText()).isEqualTo("TSK341");
    IntStream.range(0, 4).forEach(i -> post(alert("n" + i)));
    assertThat(StarterFixture.json(close(DAVE, CLOSE)).path("code").asText()).isEqualTo("TSK311");
    assertThat(StarterFixture.json(close(ALICE, CLOSE.replace("mended", ""))).path("code").asText())
        .isEqualTo("TSK318");
    assertThat(close(ALICE, CLOSE).body()).contains("counted anew");
    assertThat(board().breakers()).isEmpty();
    assertThat(states(post(alert("n3")))).containsExactly("started");
    assertThat(StarterFixture.json(close(ALICE, CLOSE)).path("code").asText()).isEqualTo("TSK341");
  }

  @Test
  void whatCannotBeStartedIsNotCounted() {
    for (int i = 0; i < 5; i++) {
      post(AlertPost.firing("KubeNodeNotReady", "prod-a", "").body());
    }
    assertThat(states(post(alert("n1")))).containsExactly("started");
  }

  private static String again(String name, String node, int minute) {
    return new AlertPost()
        .with("firing", name, "prod-a", node, "2026-11-22T11:%02d:00Z".formatted(minute))
        .body();
  }

  @Test
  void aNodeThatIsUnhealthyAgainAfterEachOfTwoRunsThatChangedItIsALoop() {
    assertThat(states(post(again("KubeNodeNotReady", "changed-1", 1)))).containsExactly("started");
    assertThat(states(post(again("KubeNodeNotReady", "changed-1", 2)))).containsExactly("started");
    JsonNode third = post(again("KubeNodeNotReady", "changed-1", 3));
    assertThat(states(third)).isEmpty();
    assertThat(code(third)).isEqualTo("TSK337");
    assertThat(third.path("heldBack").path(0).path("message").asText())
        .contains("trigger itself")
        .contains("until a person closes the breaker");
    assertThat(third.path("heldBack").path(0).has("until")).isFalse();
    assertThat(board().breakers())
        .singleElement()
        .satisfies(b -> assertThat(b.kind()).isEqualTo(Breaker.Kind.LOOP));
  }

  @Test
  void otherNodesAreNoLoopHoweverManyAreReplacedInARow() {
    for (int i = 1; i <= 3; i++) {
      assertThat(states(post(again("KubeNodeNotReady", "changed-" + i, i))))
          .containsExactly("started");
    }
    assertThat(code(post(again("KubeNodeNotReady", "changed-4", 4)))).isEqualTo("TSK336");
  }

  @Test
  void anotherAlertOfTheSameNodeIsTheSameThingUnhealthyAgain() {
    post(again("KubeNodeNotReady", "changed-1", 1));
    post(again("KubeNodeUnreachable", "changed-1", 2));
    assertThat(code(post(again("KubeNodeNotReady", "changed-1", 3)))).isEqualTo("TSK337");
  }

  @Test
  void runsThatOnlyLookedMakeNoAlert() {
    for (int i = 1; i <= 3; i++) {
      HttpResponse<String> answer = starter.alert("am-careful", alert("changed-" + i));
      assertThat(states(StarterFixture.json(answer))).containsExactly("started");
    }
  }
}
