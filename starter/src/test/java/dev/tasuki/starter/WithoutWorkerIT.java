package dev.tasuki.starter;

import static dev.tasuki.starter.ApiTest.START;
import static dev.tasuki.starter.ApiTest.assertProblem;
import static dev.tasuki.starter.ApiTest.decision;
import static dev.tasuki.starter.StarterFixture.ALERT_TOKEN;
import static dev.tasuki.starter.StarterFixture.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/** What the starter answers once it has waited in vain for a worker. */
final class WithoutWorkerIT {
  @Test
  void withoutAWorkerTheAnswerSaysSoAndKeepsWhatTemporalKnows() {
    try (StarterFixture lonely = StarterFixture.withoutWorker()) {
      String id =
          StarterFixture.json(lonely.post("/api/v1/runs", ALICE, START)).path("id").asText();
      HttpResponse<String> page = lonely.get("/api/v1/runs/" + id, ALICE);
      assertProblem(page, 503, "TSK503");
      assertThat(page.body()).contains("started").contains("by alice on prod-a");
      HttpResponse<String> decision =
          lonely.post(
              "/api/v1/runs/" + id + "/decisions",
              ALICE,
              decision("\"revision\":2,\"digest\":\"" + RecordingRun.DIGEST + "\""));
      assertThat(decision.statusCode()).isEqualTo(200);
      assertThat(decision.body()).contains("Noted, and not yet counted");
      assertThat(lonely.signals(id)).as("kept for the next worker").containsExactly("decideLater");
    }
  }

  @Test
  void withoutAWorkerTheSenderIsToldToComeBack() {
    try (StarterFixture lonely = StarterFixture.withoutWorker()) {
      HttpResponse<String> answer =
          lonely.post(
              "/alerts/am",
              ALERT_TOKEN,
              AlertPost.firing("KubeNodeNotReady", "prod-a", "n1").body());
      assertThat(answer.statusCode()).isEqualTo(503);
      assertThat(StarterFixture.json(answer).path("code").asText()).isEqualTo("TSK503");
      assertThat(answer.headers().firstValue("retry-after")).isPresent();
    }
  }
}
