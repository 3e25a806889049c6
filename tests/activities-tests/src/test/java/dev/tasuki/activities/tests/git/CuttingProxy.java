package dev.tasuki.activities.tests.git;

import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.FakeGitServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Passes requests on to a server of this machine, and cuts the line at a chosen one. */
final class CuttingProxy implements AutoCloseable {
  private static final Pattern PASSED =
      Pattern.compile("(?i)authorization|accept|content-(type|encoding)|git-protocol|x-github-.*");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String site;
  private final LoopbackHttp http;
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile Predicate<Request> cutAt = _ -> false;
  private volatile Moment moment = Moment.BEFORE_EFFECT;
  private volatile Consumer<Request> before = _ -> {};
  private volatile boolean cut;

  CuttingProxy(String site) {
    this.site = site;
    this.http = LoopbackHttp.start(0, this::answer);
  }

  String url() {
    return http.url();
  }

  List<Request> requests() {
    return List.copyOf(requests);
  }

  /** From the request with this index on, counted from now, no answer gets through. */
  void cut(int index, Moment when) {
    AtomicInteger seen = new AtomicInteger();
    cut(_ -> seen.getAndIncrement() == index, when);
  }

  void cut(Predicate<Request> which, Moment when) {
    moment = when;
    cutAt = which;
  }

  /** Lets everything through again, and says whether the line was cut. */
  boolean recover() {
    boolean was = cut;
    cutAt = _ -> false;
    cut = false;
    return was;
  }

  /** Something happens once, while the next request that changes anything is on its way. */
  void beforeNextChange(Runnable happening) {
    before =
        request -> {
          if (FakeGitServer.change(request).isPresent()) {
            before = _ -> {};
            happening.run();
          }
        };
  }

  private Optional<Response> answer(Request request) throws IOException, InterruptedException {
    if (cut) {
      return Optional.empty();
    }
    requests.add(request);
    cut = cutAt.test(request);
    if (cut && moment == Moment.BEFORE_EFFECT) {
      return Optional.empty();
    }
    before.accept(request);
    Response response = passOn(request);
    return cut ? Optional.empty() : Optional.of(response);
  }

  private Response passOn(Request request) throws IOException, InterruptedException {
    HttpRequest.Builder sent =
        HttpRequest.newBuilder(
                URI.create(
                    site
                        + request.rawPath()
                        + (request.query().isEmpty() ? "" : "?" + request.query())))
            .method(
                request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body().bytes()));
    request
        .headers()
        .forEach((name, value) -> {
          if (PASSED.matcher(name).matches()) {
            sent.header(name, value);
          }
        });
    HttpResponse<byte[]> answer =
        client.send(sent.build(), HttpResponse.BodyHandlers.ofByteArray());
    Response response =
        new Response(
            answer.statusCode(),
            answer.headers().firstValue("content-type").orElse("text/plain"),
            Content.of(answer.body()));
    return answer
        .headers()
        .firstValue("www-authenticate")
        .map(challenge -> response.with("WWW-Authenticate", challenge))
        .orElse(response);
  }

  @Override
  public void close() {
    http.close();
    client.close();
  }
}
