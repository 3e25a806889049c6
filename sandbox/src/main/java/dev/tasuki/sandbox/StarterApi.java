package dev.tasuki.sandbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.Http;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The starter's HTTP interface, as its callers use it. */
public final class StarterApi {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private volatile String base;

  public StarterApi(String base) {
    this.base = base;
  }

  /** From now on callers reach the starter at this address, as they do behind a load balancer. */
  public void moveTo(String url) {
    base = url;
  }

  /**
   * An answer.
   *
   * @param retryAfter header of that name; empty text if there is none
   */
  public record Answer(int status, String body, String retryAfter) {
    /** The runs of a post of alerts; throws with the starter's reason if there is none. */
    public List<String> runs() {
      List<String> ids =
          status == 202
              ? Json.read(body, JsonNode.class).path("runs").findValuesAsText("id")
              : List.of();
      if (ids.isEmpty()) {
        throw new IllegalStateException("the alert started nothing: " + status + " " + body);
      }
      return ids;
    }
  }

  /** Asks again and again while nobody answers, or the answer is to come again later. */
  public Answer insist(Duration atMost, Supplier<Answer> ask) {
    AtomicReference<Answer> last = new AtomicReference<>(new Answer(0, "", ""));
    var _ =
        Await.until(
            atMost,
            () -> {
              try {
                last.set(ask.get());
                return last.get().status() < 500;
              } catch (RunbookException e) {
                return false;
              }
            });
    return last.get();
  }

  public Answer postAlert(String integration, String token, String body) {
    return send(request("/alerts/" + integration, token).POST(json(body)).build());
  }

  /**
   * A run as this person sees it.
   *
   * @throws RunbookException with {@link RunbookError#STARTER_UNREACHABLE} when there is no such
   *     answer
   */
  public RunPage run(String id, DemoPerson person) {
    Answer answer = get("/api/v1/runs/" + encoded(id), person);
    if (answer.status() != 200) {
      throw new RunbookException(
          RunbookError.STARTER_UNREACHABLE,
          Text.of("starter.answers", answer.status(), id, answer.body()));
    }
    return Json.read(answer.body(), RunPage.class);
  }

  public Answer decide(String id, DemoPerson person, DecisionRequest decision) {
    return post("/api/v1/runs/" + encoded(id) + "/decisions", person, Json.write(decision));
  }

  public Answer get(String path, DemoPerson person) {
    return send(request(path, person.token()).GET().build());
  }

  public Answer post(String path, DemoPerson person, String body) {
    return send(request(path, person.token()).POST(json(body)).build());
  }

  private HttpRequest.Builder request(String path, String token) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path));
    return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
  }

  private static HttpRequest.BodyPublisher json(String body) {
    return HttpRequest.BodyPublishers.ofString(body);
  }

  private static String encoded(String id) {
    return URLEncoder.encode(id, StandardCharsets.UTF_8);
  }

  private Answer send(HttpRequest request) {
    try {
      HttpRequest.Builder typed =
          HttpRequest.newBuilder(request, (name, value) -> true)
              .header("Content-Type", "application/json");
      HttpResponse<String> response =
          Http.send(client, typed.build(), HttpResponse.BodyHandlers.ofString(), PATIENCE);
      return new Answer(
          response.statusCode(),
          response.body(),
          response.headers().firstValue("Retry-After").orElse(""));
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.STARTER_UNREACHABLE, Text.of("starter.silent", base), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(
          RunbookError.STARTER_UNREACHABLE, Text.of("sandbox.interrupted"), e);
    }
  }
}
