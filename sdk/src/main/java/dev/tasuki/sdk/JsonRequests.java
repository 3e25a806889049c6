package dev.tasuki.sdk;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Set;

/** Sends a request to a JSON API. Errors omit the path and query, which can hold a secret. */
final class JsonRequests {
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

  /** A conflict is not listed, because it can mean that an earlier attempt is still at work. */
  private static final Map<Integer, Failure.Kind> REJECTIONS =
      Map.of(
          400,
          Failure.Kind.INVALID,
          401,
          Failure.Kind.DENIED,
          403,
          Failure.Kind.DENIED,
          404,
          Failure.Kind.NOT_FOUND,
          405,
          Failure.Kind.INVALID,
          422,
          Failure.Kind.INVALID);

  /** A longer body is left out, because a secret that is cut in two could not be masked. */
  private static final int LONGEST_REASON = 4000;

  private JsonRequests() {}

  static Json send(HttpClient client, HttpRequest.Builder builder)
      throws IOException, InterruptedException {
    HttpRequest given = builder.build();
    HttpRequest.Builder request = builder.copy();
    if (given.headers().firstValue("Accept").isEmpty()) {
      request.header("Accept", "application/json");
    }
    if (given.bodyPublisher().isPresent() && given.headers().firstValue("Content-Type").isEmpty()) {
      request.header("Content-Type", "application/json");
    }
    HttpResponse<String> response =
        client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    String answered =
        given.uri().getHost()
            + " answered "
            + given.method()
            + " with HTTP "
            + response.statusCode();
    Failure.Kind rejection = REJECTIONS.get(response.statusCode());
    if (rejection != null && !READS.contains(given.method())) {
      String reason = response.body().length() > LONGEST_REASON ? "" : response.body();
      throw new Refusal(rejection, (answered + ". " + reason).strip());
    }
    if (response.statusCode() / 100 != 2) {
      throw new IOException(answered + ".");
    }
    try {
      return response.body().isBlank() ? Json.of(null) : Json.parse(response.body());
    } catch (IllegalArgumentException e) {
      throw new IOException(answered + ". " + e.getMessage(), e);
    }
  }
}
