package dev.tasuki.sandbox;

import dev.tasuki.processes.Http;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The codec server of the sandbox's Web UI. That UI has no sign-in, so this passes its requests on
 * to the starter with the token of a demo user. The starter decides which origin may ask.
 */
final class SignedInCodec implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String PASSED_ON = "(?i)origin|content-type|access-control-.*";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final LoopbackHttp server;

  SignedInCodec(String starter, DemoPerson reader) {
    URI decode = URI.create(starter + "/api/v1/codec/decode");
    server =
        LoopbackHttp.start(
            0,
            request ->
                Optional.of(
                    request.path().equals("/decode")
                        ? forward(request, decode, reader)
                        : Response.text(404, "")));
  }

  String url() {
    return server.url();
  }

  private Response forward(LoopbackHttp.Request request, URI decode, DemoPerson reader)
      throws IOException, InterruptedException {
    HttpRequest.Builder forwarded =
        HttpRequest.newBuilder(decode)
            .method(
                request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body().bytes()))
            .header("Authorization", "Bearer " + reader.token());
    request
        .headers()
        .forEach((name, value) -> {
          if (name.matches(PASSED_ON)) {
            forwarded.header(name, value);
          }
        });
    HttpResponse<String> answer =
        Http.send(client, forwarded.build(), HttpResponse.BodyHandlers.ofString(), PATIENCE);
    SortedMap<String, String> headers = new TreeMap<>();
    answer
        .headers()
        .map()
        .forEach((name, values) -> {
          if (name.matches(PASSED_ON)) {
            headers.put(name, String.join(",", values));
          }
        });
    return new Response(
        answer.statusCode(), "application/json", Content.of(answer.body()), headers);
  }

  @Override
  public void close() {
    server.close();
    client.shutdownNow();
  }
}
