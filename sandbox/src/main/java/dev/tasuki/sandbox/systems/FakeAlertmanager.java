package dev.tasuki.sandbox.systems;

import static dev.tasuki.sandbox.systems.ReceivedRequest.check;
import static dev.tasuki.sandbox.systems.ReceivedRequest.empty;
import static dev.tasuki.sandbox.systems.ReceivedRequest.json;
import static dev.tasuki.sandbox.systems.ReceivedRequest.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Alerts and silences of Alertmanager's API v2, with matchers of equality. */
final class FakeAlertmanager {
  private final String token;
  private final Map<JsonNode, ObjectNode> alerts = new LinkedHashMap<>();
  private final List<ObjectNode> silences = new ArrayList<>();

  FakeAlertmanager(String token) {
    this.token = token;
  }

  void put(JsonNode alert) {
    JsonNode labels = alert.path("labels");
    if (alert.path("status").asText().equals("resolved")) {
      alerts.remove(labels);
    } else if (alert instanceof ObjectNode firing) {
      alerts.put(
          labels,
          object(Map.of("fingerprint", Json.digest(labels), "startsAt", Instant.now()))
              .setAll(firing));
    }
  }

  Response answer(ReceivedRequest request) {
    request.expectHeader("authorization", "Bearer " + token, 401);
    silences.forEach(
        silence -> silence.putObject("status").put("state", lasts(silence) ? "active" : "expired"));
    if (request.is("POST /api/v2/alerts")) {
      request.body().forEach(this::put);
      return empty(200);
    }
    if (request.is("GET /api/v2/alerts")) {
      alerts.forEach((labels, alert) ->
          alert.putObject("status").put("state", silenced(labels) ? "suppressed" : "active"));
      return json(
          200,
          alerts.values().stream()
              .filter(alert -> matchers(alert).containsAll(request.queries("filter")))
              .toList());
    }
    if (request.is("POST /api/v2/silences")) {
      return silence(request, (ObjectNode) request.body());
    }
    if (request.is("DELETE /api/v2/silence/(\\d+)")) {
      request.numbered(silences).put("endsAt", Instant.now().toString());
      request.effect("unsilence", request.id());
      return empty(200);
    }
    return request.is("GET /api/v2/silences") ? json(200, silences) : empty(404);
  }

  private Response silence(ReceivedRequest request, ObjectNode silence) {
    check(
        Stream.of("startsAt", "endsAt", "createdBy", "comment").allMatch(silence::has),
        422,
        "a required field is missing");
    check(!silence.path("matchers").isEmpty() && lasts(silence), 400, "silence invalid");
    if (silence.has("id")) {
      silences.set(silence.path("id").asInt() - 1, silence);
    } else {
      silences.add(silence.put("id", Integer.toString(silences.size() + 1)));
    }
    request.effect("silence", silence.path("id").asText());
    return json(200, Map.of("silenceID", silence.path("id")));
  }

  private static List<String> matchers(JsonNode alert) {
    return alert
        .path("labels")
        .propertyStream()
        .map(label -> label.getKey() + "=" + label.getValue())
        .toList();
  }

  private boolean silenced(JsonNode labels) {
    return silences.stream()
        .filter(FakeAlertmanager::lasts)
        .anyMatch(silence ->
            silence
                .path("matchers")
                .valueStream()
                .allMatch(
                    each -> labels.path(each.path("name").asText()).equals(each.path("value"))));
  }

  private static boolean lasts(JsonNode silence) {
    return Instant.parse(silence.path("endsAt").asText()).isAfter(Instant.now());
  }
}
