package dev.tasuki.sdk;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Sends a request to a JSON API. Errors omit the path and query, which can hold a secret. */
final class JsonRequests {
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
