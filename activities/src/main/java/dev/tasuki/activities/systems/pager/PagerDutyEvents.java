package dev.tasuki.activities.systems.pager;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Sends events to PagerDuty's Events API v2, which joins all events of one key into one alert. */
final class PagerDutyEvents {
  static final int LONGEST_SUMMARY = 1024;

  private static final String PATH = "/v2/enqueue";
  private static final int LONGEST_KEY = 255;
  private static final Duration ANSWER = Duration.ofSeconds(10);

  private final HttpUrl url;
  private final Supplier<OutboundHttp> http;

  /** One event; only {@code trigger} sends its payload, and its link to the console. */
  record Event(String action, String key, Map<String, Object> payload, Optional<String> link) {
    Event(String action, String key, Map<String, Object> payload) {
      this(action, key, payload, Optional.empty());
    }

    private Map<String, Object> body(String routingKey) {
      Map<String, Object> body = new TreeMap<>();
      body.put("routing_key", routingKey);
      body.put("event_action", action);
      body.put("dedup_key", key.length() <= LONGEST_KEY ? key : Json.digestOfText(key));
      if (action.equals("trigger")) {
        body.put("payload", new TreeMap<>(payload));
        // The webhook of an incident with this client starts no further run.
        body.put("client", "Tasuki");
        link.ifPresent(page -> {
          body.put("client_url", page);
          body.put("links", List.of(Map.of("href", page, "text", "Tasuki")));
        });
      }
      return body;
    }
  }

  PagerDutyEvents(String api, Outbound outbound) {
    this.url = HttpUrl.get(api + PATH);
    // No runbook chooses this address, so it may be one of this machine.
    this.http = Suppliers.memoize(() -> new OutboundHttp(new AddressGuard(true, outbound)));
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
    int status;
    try {
      status = post(event.body(routingKey));
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new RunbookException(RunbookError.CANCELLED, Text.of("pager.stopped"), e);
      }
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("pager.unanswered", group, CauseText.of(e)), e);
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

  /** The status of a request that takes the way of a page, and has no event in it. */
  int reach() throws IOException {
    return send(new Request.Builder().url(url).head());
  }

  private int post(Map<String, Object> body) throws IOException {
    byte[] json = Json.write(body).getBytes(StandardCharsets.UTF_8);
    return send(
        new Request.Builder()
            .url(url)
            .post(RequestBody.create(json, MediaType.get("application/json"))));
  }

  private int send(Request.Builder request) throws IOException {
    return http.get().send(request.build(), ANSWER, 0).status();
  }
}
