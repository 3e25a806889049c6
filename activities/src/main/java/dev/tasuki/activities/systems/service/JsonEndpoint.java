package dev.tasuki.activities.systems.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.outbound.OutboundHttp;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import okhttp3.Request;

/** A server that answers GET requests with JSON, by whichever route it is reached. */
@FunctionalInterface
public interface JsonEndpoint {
  /**
   * Sends one request. {@link ServiceAnswers#reason} explains what it throws.
   *
   * @param path with a leading slash, and with its encoded query
   */
  JsonNode get(String path);

  /** The server at a base URL, which has no trailing slash. */
  static JsonEndpoint at(String url, AddressGuard guard) {
    OutboundHttp http = new OutboundHttp(guard);
    return path -> {
      Request request =
          new Request.Builder().url(url + path).header("Accept", "application/json").build();
      try {
        OutboundHttp.Received answer =
            http.send(request, ServiceAnswers.TIMEOUT, ServiceAnswers.MOST_BYTES);
        return ServiceAnswers.read(
            answer.status(), new ByteArrayInputStream(answer.text().getBytes(UTF_8)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }
}
