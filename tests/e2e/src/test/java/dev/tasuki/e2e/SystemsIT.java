package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.systems.FakeSystems;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An alert's run silences, pages, opens a ticket and dispatches; its worker dies before any answer.
 */
final class SystemsIT {
  private static final String UNCONFIGURED =
      """
      runbook: measure
      title: Measure
      category: pod
      owner: "@platform-sre"
      target: none
      triggers: [ { source: alertmanager, when: 'alert.name == "ShopDown"', start: execute } ]
      steps: [ { id: up, action: prometheus.query, with: { query: up } } ]
      """;

  @TempDir Path folder;

  @Test
  void eachEffectHappensOnceAndNoTokenIsKept() throws IOException {
    try (Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"))) {
      Files.writeString(
          OwnRunbook.install("roll-back", folder, sandbox).resolve("measure.yaml"), UNCONFIGURED);
      FakeSystems systems = sandbox.systems();
      systems.inject((request, usual) ->
          Optional.of(
              request.query().contains("incident_key=echo")
                  ? new LoopbackHttp.Response(
                      401, "text/plain", Content.of(request.header("authorization")))
                  : usual.get()));
      List<Barrier> answers =
          Stream.of("/silences", "/enqueue", "/issue", "/dispatches")
              .map(end ->
                  systems.hold(
                      request -> request.method().equals("POST") && request.path().endsWith(end),
                      Moment.AFTER_EFFECT))
              .toList();
      sandbox.startAsProcess(Application.WORKER);
      sandbox.startStarter();

      Recovery watch = new Recovery(sandbox, "n1", "", List.of(), Instant.now());
      StarterApi.Answer alerted =
          sandbox.sendAlert(watch.body("firing").replace("KubeNodeNotReady", "ShopDown"));
      StarterApi.Answer asked =
          sandbox
              .api()
              .post(
                  "/api/v1/runs",
                  sandbox.person(DemoPerson.TARO),
                  Json.write(Map.of("runbook", "measure", "mode", "execute")));
      assertThat(List.of(alerted.body(), asked.body()))
          .allSatisfy(
              body -> assertThat(body).contains("TSK345", "nothing was started", "prometheus"));
      assertThat(asked.status()).isEqualTo(409);

      String run = Recovery.runs(alerted).getFirst();
      watch.approve(run);
      answers.forEach(answer -> answer.awaitReached(Duration.ofMinutes(2)));
      sandbox.killWorker();
      answers.forEach(Barrier::drop);
      sandbox.startWorker();

      RunView end =
          watch.await(run, "ends", view -> view.state().ended() || !view.open().held().isEmpty());
      assertThat(end.state()).as("%s", end).isEqualTo(RunState.DONE);
      assertThat(systems.effects().effects())
          .extracting(Effect::verb)
          .containsExactlyInAnyOrder("silence", "page", "create", "dispatch", "edit", "unsilence")
          .endsWith("unsilence");
      assertThat(kept(sandbox, run) + end)
          .contains("Token [secret]")
          .doesNotContain(
              systems.token(),
              Base64.getEncoder()
                  .encodeToString(("tasuki@example.com:" + systems.token()).getBytes(UTF_8)));
    }
  }

  private static String kept(Sandbox sandbox, String run) throws IOException {
    StringBuilder all = new StringBuilder(Json.write(sandbox.slack().fake().messages()));
    all.append(SecretSearch.logs(sandbox));
    try (Frontend temporal = new Frontend(sandbox)) {
      return all.append(temporal.clearHistory(run)).toString();
    }
  }
}
