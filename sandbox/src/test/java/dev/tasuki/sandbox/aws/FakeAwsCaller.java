package dev.tasuki.sandbox.aws;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.aws.scenario.AwsScenario;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.aws.wire.WireOperation;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Calls a fake over HTTP, once each time. */
final class FakeAwsCaller {
  static final String CUT = "connection cut";

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final FakeAws aws;
  private final String accessKey;

  FakeAwsCaller(FakeAws aws, String accessKey) {
    this.aws = aws;
    this.accessKey = accessKey;
  }

  static WireCall call(String name, String parameters, String account) {
    WireOperation operation = FakeAwsSetup.models().operation(name).orElseThrow();
    return WireCall.of(
        operation, AwsScenario.parameters(operation, parameters), account, FakeAwsSetup.REGION);
  }

  JsonNode answer(String operation, String parameters) {
    WireCall call = call(operation, parameters, accessKey);
    return call.members(send(call.request()).orElseThrow());
  }

  /** Status and body, or {@link #CUT}. */
  String outcome(String operation, String parameters) {
    return outcome(call(operation, parameters, accessKey).request());
  }

  String outcome(Request request) {
    return send(request).map(answer -> answer.status() + " " + answer.body().text()).orElse(CUT);
  }

  private Optional<Response> send(Request request) {
    HttpRequest.Builder sent =
        HttpRequest.newBuilder(URI.create(aws.url() + request.rawPath() + "?" + request.query()))
            .method(
                request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body().bytes()));
    request.headers().forEach(sent::header);
    return CLIENT
        .sendAsync(sent.build(), HttpResponse.BodyHandlers.ofByteArray())
        .handle((answer, cut) -> Optional.ofNullable(answer).map(FakeAwsCaller::response))
        .join();
  }

  private static Response response(HttpResponse<byte[]> answer) {
    SortedMap<String, String> headers = new TreeMap<>();
    answer.headers().map().forEach((name, values) -> headers.put(name, values.getFirst()));
    return new Response(answer.statusCode(), "", Content.of(answer.body()), headers);
  }
}
