package dev.tasuki.sandbox.aws;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Http;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Forwards calls to moto, and distinguishes unimplemented operations from real responses.
 * Thread-safe.
 */
final class MotoClient implements AutoCloseable {
  private static final Pattern OF_ONE_CONNECTION =
      Pattern.compile("(?i)host|connection|expect|upgrade|transfer-encoding|date|server");

  /** The first request has moto load all that it knows of AWS. */
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI moto;

  MotoClient(URI moto) {
    this.moto = moto;
  }

  /** Writes the request itself. moto reads no CBOR, so such a call goes there in JSON. */
  Response answer(WireCall call) {
    if (!call.protocol().binary()) {
      return forward(call, call.request());
    }
    WireCall plain =
        WireCall.of(call.operation(), call.parameters(), call.account(), call.region());
    Response answer = answer(plain);
    if (answer.ok()) {
      return call.answer(plain.members(answer));
    }
    JsonNode error = Json.read(answer.body().text(), JsonNode.class);
    return call.error(
        answer.status(),
        error.path("__type").asText(),
        MemberTrees.child(error, "message").asText());
  }

  /** Sends the request as it is. */
  Response forward(WireCall call, Request request) {
    String query = request.query().isEmpty() ? "" : "?" + request.query();
    HttpRequest.Builder onward =
        HttpRequest.newBuilder(URI.create(moto + request.rawPath() + query))
            .method(
                request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body().bytes()));
    request
        .headers()
        .forEach((name, value) -> {
          if (!OF_ONE_CONNECTION.matcher(name).matches()
              && !name.equalsIgnoreCase("content-length")) {
            onward.header(name, value);
          }
        });
    Response answer = send(onward.setHeader("x-moto-account-id", call.account()).build());
    return isGap(answer)
        ? call.notPlayed(
            "no scenario answers it, and moto lacks it or failed on it; add it to \"answers\"")
        : answer;
  }

  /**
   * Whether moto lacks the operation. It then returns an HTML page or a line of text, never an AWS
   * error.
   */
  private static boolean isGap(Response answer) {
    if (answer.status() < 400) {
      return false;
    }
    String body = answer.body().text().strip().toLowerCase(Locale.ROOT);
    return body.startsWith("<!doctype html")
        || body.startsWith("not yet implemented")
        || answer.status() == 501;
  }

  private Response send(HttpRequest request) {
    try {
      HttpResponse<byte[]> answer =
          Http.send(client, request, HttpResponse.BodyHandlers.ofByteArray(), PATIENCE);
      SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      answer.headers().map().forEach((name, values) -> headers.put(name, values.getFirst()));
      headers.keySet().removeIf(OF_ONE_CONNECTION.asMatchPredicate());
      return new Response(
          answer.statusCode(),
          headers.getOrDefault("content-type", "text/xml"),
          Content.of(answer.body()),
          headers);
    } catch (IOException e) {
      throw new IllegalStateException("moto did not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while asking moto", e);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
