package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activity.Attempt;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Sends events to PagerDuty's Events API v2, which joins all events of one key into one alert. */
final class PagerDutyEvents {
  static final int LONGEST_SUMMARY = 1024;

  private static final String PATH = "/v2/enqueue";
  private static final int LONGEST_KEY = 255;
  private static final Duration CONNECT = Duration.ofSeconds(3);
  private static final Duration ANSWER = Duration.ofSeconds(10);

  private final URI url;
  private final HttpClient http =
      HttpClient.newBuilder().connectTimeout(CONNECT).version(HttpClient.Version.HTTP_1_1).build();

  /** One event; only {@code trigger} sends its payload. */
  record Event(String action, String key, Map<String, Object> payload) {
    private Map<String, Object> body(String routingKey) {
      Map<String, Object> body = new TreeMap<>();
      body.put("routing_key", routingKey);
      body.put("event_action", action);
      body.put("dedup_key", key.length() <= LONGEST_KEY ? key : Json.digestOfText(key));
      if (action.equals("trigger")) {
        body.put("payload", new TreeMap<>(payload));
        // The webhook of an incident with this client starts no further run.
        body.put("client", "Tasuki");
      }
      return body;
    }
  }

  PagerDutyEvents(String api) {
    this.url = URI.create(api + PATH);
  }

  /** Sends to a service of a named system, as the change that a step makes. */
  static void sendToService(SystemClient client, String routingKey, Event event, Attempt attempt) {
    SystemAnswer answer =
        client
            .requestBelow("events-url", "POST", PATH)
            .json(event.body(routingKey))
            .change(attempt);
    if (!answer.text("/status").equals("success")) {
      throw answer.unexpected("/status");
    }
  }

  /** Sends to the pager of a group. This is no step's change, so no pause or freeze stops it. */
  void sendToGroup(String group, String routingKey, Event event) {
    HttpRequest post =
        HttpRequest.newBuilder(url)
            .timeout(ANSWER)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(Json.write(event.body(routingKey))))
            .build();
    int status;
    try {
      status = http.send(post, HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("pager.unanswered", group, CauseText.of(e)), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.CANCELLED, Text.of("pager.stopped"), e);
    }
    if (status == 429 || status >= 500) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("pager.status", group, status));
    }
    if (status != 202) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED, Text.of("pager.rejected", group, status));
    }
  }
}
