package dev.tasuki.e2e.gitops;

import dev.tasuki.processes.Http;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.Moment;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes requests on to Gitea, and can keep the answer to a merge from its sender. */
final class GiteaRelay implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final List<String> PASSED =
      List.of("authorization", "accept", "content-type", "content-encoding", "git-protocol");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Barriers<LoopbackHttp.Request> barriers = new Barriers<>();
  private final AtomicInteger merges = new AtomicInteger();
  private final String gitea;
  private final LoopbackHttp server;

  GiteaRelay(String gitea) {
    this.gitea = gitea;
    this.server = LoopbackHttp.start(0, this::pass);
  }

  String url() {
    return server.url();
  }

  /** The next merge happens, and its answer stays here. */
  Barrier holdMerge() {
    return barriers.hold(GiteaRelay::isMerge, Moment.AFTER_EFFECT);
  }

  /** How many merges were requested. */
  int merges() {
    return merges.get();
  }

  @Override
  public void close() {
    server.close();
    client.shutdownNow();
  }

  private Optional<LoopbackHttp.Response> pass(LoopbackHttp.Request request)
      throws IOException, InterruptedException {
    if (isMerge(request)) {
      merges.incrementAndGet();
    }
    HttpRequest.Builder onward =
        HttpRequest.newBuilder(URI.create(gitea + request.rawPath() + "?" + request.query()))
            .method(
                request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body().bytes()));
    PASSED.stream()
        .filter(name -> !request.header(name).isEmpty())
        .forEach(name -> onward.header(name, request.header(name)));
    HttpResponse<byte[]> answer =
        Http.send(client, onward.build(), HttpResponse.BodyHandlers.ofByteArray(), PATIENCE);
    if (!barriers.pass(request, Moment.AFTER_EFFECT)) {
      return Optional.empty();
    }
    SortedMap<String, String> headers = new TreeMap<>();
    for (String name : List.of("www-authenticate", "link", "x-total-count")) {
      answer.headers().firstValue(name).ifPresent(value -> headers.put(name, value));
    }
    String type = answer.headers().firstValue("content-type").orElse("text/plain");
    return Optional.of(
        new LoopbackHttp.Response(answer.statusCode(), type, Content.of(answer.body()), headers));
  }

  private static boolean isMerge(LoopbackHttp.Request request) {
    return request.method().equals("POST") && request.path().endsWith("/merge");
  }
}
