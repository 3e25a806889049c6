package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Taro starts a runbook on the sandbox's cluster, through the API. */
public final class ManualStart {
  private ManualStart() {}

  /** Returns the run's id. */
  public static String execute(
      Sandbox sandbox, String runbook, Map<String, Object> parameters, String reason) {
    return execute(sandbox, sandbox.clusterName(), runbook, parameters, reason);
  }

  /** The same on another target. */
  public static String execute(
      Sandbox sandbox,
      String target,
      String runbook,
      Map<String, Object> parameters,
      String reason) {
    return start(sandbox, Optional.of(target), runbook, parameters, reason);
  }

  /** The same for a runbook that has no target. */
  public static String withoutTarget(
      Sandbox sandbox, String runbook, Map<String, Object> parameters, String reason) {
    return start(sandbox, Optional.empty(), runbook, parameters, reason);
  }

  private static String start(
      Sandbox sandbox,
      Optional<String> target,
      String runbook,
      Map<String, Object> parameters,
      String reason) {
    StartRequest request =
        new StartRequest(
            runbook,
            target,
            new TreeMap<>(parameters),
            Optional.of("execute"),
            Optional.of(reason),
            Optional.empty());
    StarterApi.Answer answer =
        sandbox.api().post("/api/v1/runs", sandbox.person(DemoPerson.TARO), Json.write(request));
    assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    return Json.read(answer.body(), JsonNode.class).path("id").asText();
  }
}
