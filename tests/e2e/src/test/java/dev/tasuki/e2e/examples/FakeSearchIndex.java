package dev.tasuki.e2e.examples;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * One index of OpenSearch. It checks the form and scope of a signature, but does not compute it.
 */
final class FakeSearchIndex implements LoopbackHttp.Handler {
  static final String NAME = "logs-2026.11.30";

  private static final String SIGNED =
      "AWS4-HMAC-SHA256 Credential=\\w+/[0-9]{8}/ap-northeast-1/es/aws4_request, SignedHeaders=\\S*host\\S*, Signature=[0-9a-f]{64}";

  /** The field {@code pod} of each entry. */
  final List<String> pods = new CopyOnWriteArrayList<>();

  @Override
  public Optional<Response> answer(Request request) {
    if (!request.header("authorization").matches(SIGNED)) {
      return Optional.of(
          Response.json(403, Map.of("Message", "User: anonymous is not authorized")));
    }
    String pod =
        Json.read(request.body().text(), JsonNode.class).requiredAt("/query/term/pod").asText();
    return Optional.of(
        switch (request.method() + " " + request.path()) {
          case "POST /" + NAME + "/_count" ->
              Response.json(
                  200,
                  Map.of(
                      "count",
                      Collections.frequency(pods, pod),
                      "_shards",
                      Map.of("total", 1, "successful", 1, "skipped", 0, "failed", 0)));
          case "POST /" + NAME + "/_delete_by_query" -> {
            pods.removeIf(pod::equals);
            yield Response.json(200, Map.of("task", "node-1:1"));
          }
          default ->
              Response.json(404, Map.of("error", Map.of("type", "index_not_found_exception")));
        });
  }
}
