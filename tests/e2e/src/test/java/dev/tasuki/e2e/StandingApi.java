package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Standing approvals over the API of a sandbox. Taro asks for them, and Hanako decides. */
public record StandingApi(Sandbox sandbox) {
  private static final String PATH = "/api/v1/standing-approvals";

  /** Requests and grants one, and returns its id. */
  public String granted(Map<String, Object> fields) {
    Map<String, Object> request = new HashMap<>(fields);
    request.put("reason", "it is always the same");
    request.put("clickId", UUID.randomUUID().toString());
    String id = post("", DemoPerson.TARO, request).id();
    grant(id);
    return id;
  }

  public void grant(String id) {
    StandingView shown = show(id);
    assertThat(
            post(
                    "/" + id + "/grants",
                    DemoPerson.HANAKO,
                    new GrantRequest(shown.revision(), shown.digest(), ""))
                .state())
        .isEqualTo(StandingJudge.State.ACTIVE);
  }

  public void revoke(String id) {
    assertThat(
            post("/" + id + "/revocation", DemoPerson.HANAKO, Map.of("reason", "enough")).state())
        .isEqualTo(StandingJudge.State.REVOKED);
  }

  public StandingView show(String id) {
    return Recovery.read(sandbox, PATH + "/" + id, StandingView.class);
  }

  /** Waits until the run asks for an approval, and returns why it does. */
  public String whyAsked(String run) {
    RunView view =
        Recovery.watching(sandbox)
            .await(
                run, "asks or ends", it -> it.state().ended() || !it.open().approvals().isEmpty());
    assertThat(view.open().approvals()).as("%s", view).hasSize(1);
    return String.join(" ", Text.inEnglish(view.open().approvals().getFirst().differenceTexts()));
  }

  /** Waits for a run of this runbook that is not among the known ones. */
  public String nextRun(String runbook, List<String> known) {
    Supplier<Optional<String>> look =
        () ->
            Recovery.read(sandbox, "/api/v1/runs", JsonNode.class).findValuesAsText("id").stream()
                .filter(id -> id.matches(runbook + ":[^:]+:[^:]+") && !known.contains(id))
                .findFirst();
    assertThat(Await.until(Duration.ofMinutes(3), () -> look.get().isPresent()))
        .as("a run of %s", runbook)
        .isTrue();
    return look.get().orElseThrow();
  }

  private StandingView post(String path, String person, Object body) {
    StarterApi.Answer answer =
        sandbox.api().post(PATH + path, sandbox.person(person), Json.write(body));
    assertThat(answer.status()).as(answer.body()).isLessThan(300);
    return Json.read(answer.body(), StandingView.class);
  }
}
