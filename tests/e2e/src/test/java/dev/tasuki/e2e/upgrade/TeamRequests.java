package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Hanako's requests about freezes, incidents, schedules and holds, to a starter of any version. */
record TeamRequests(Sandbox sandbox) {
  static final String FREEZE = "db-migration";

  private static final String FREEZES = "/api/v1/freezes";
  private static final String INCIDENTS = "/api/v1/incidents";
  private static final String SCHEDULES = "/api/v1/schedules";

  void freeze(String action) {
    var _ =
        post(
            FREEZES,
            """
            {"action": "%s", "name": "%s", "targets": ["prod-a"], "approvers": ["@sre-oncall"],
             "reason": "the database moves", "clickId": "%s"}
            """
                .formatted(action, FREEZE, UUID.randomUUID()));
  }

  String openIncident(String title) {
    String body =
        """
        {"opening": {"title": "%s", "severity": "SEV3"}, "clickId": "%s"}
        """
            .formatted(title, UUID.randomUUID());
    return post(INCIDENTS, body).path("id").asText();
  }

  void command(String incident, String command) {
    String body = "{\"command\": %s, \"clickId\": \"%s\"}".formatted(command, UUID.randomUUID());
    var _ = post(INCIDENTS + "/" + incident + "/commands", body);
  }

  /** An abort leaves everything as it is. */
  StarterApi.Answer order(String run, HeldStep held, WayOn way) {
    CommandRequest request =
        new CommandRequest(
            held.path(),
            held.revision(),
            way,
            false,
            "we have looked",
            UUID.randomUUID().toString(),
            new TreeMap<>(),
            way == WayOn.DONE ? "OPS-1" : "");
    return sandbox
        .api()
        .post(
            "/api/v1/runs/" + run + "/commands",
            sandbox.person(DemoPerson.HANAKO),
            Json.write(request));
  }

  JsonNode incident(String id) {
    return get(INCIDENTS + "/" + id);
  }

  JsonNode schedules() {
    return get(SCHEDULES);
  }

  void pauseSchedule(String id, boolean paused, String reason) {
    var _ = post(SCHEDULES, Json.write(new ScheduleRequest(id, paused, reason)));
  }

  JsonNode switches() {
    return get("/api/v1/switches");
  }

  private JsonNode get(String path) {
    return answered(() -> sandbox.api().get(path, sandbox.person(DemoPerson.HANAKO)));
  }

  private JsonNode post(String path, String body) {
    return answered(() -> sandbox.api().post(path, sandbox.person(DemoPerson.HANAKO), body));
  }

  /** Repeats a request while Temporal still offers the work to a worker that has stopped. */
  private static JsonNode answered(Supplier<StarterApi.Answer> request) {
    AtomicReference<StarterApi.Answer> last = new AtomicReference<>();
    var _ =
        Await.until(
            Duration.ofMinutes(2), () -> last.updateAndGet(_ -> request.get()).status() != 503);
    assertThat(last.get().status()).as(last.get().body()).isBetween(200, 299);
    return Json.read(last.get().body(), JsonNode.class);
  }
}
