package dev.tasuki.cli;

import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A starter that answers what it was told to, and records what it was asked. */
final class RecordingStarter implements AutoCloseable {

  private final ConcurrentSkipListMap<String, LoopbackHttp.Response> answers =
      new ConcurrentSkipListMap<>();
  private final Queue<LoopbackHttp.Response> first = new ConcurrentLinkedQueue<>();
  final List<Request> requests = new CopyOnWriteArrayList<>();

  /** What came in. */
  record Request(String line, String authorization, String body) {}

  private final LoopbackHttp server = LoopbackHttp.start(0, this::handle);

  /** A command off a terminal, to this starter. */
  CommandRun run(String... arguments) {
    return CommandRun.of(environment(), arguments);
  }

  /** Likewise on a terminal, at which this is typed to every question. */
  CommandRun runTyping(String typed, String... arguments) {
    return CommandRun.typing(typed, environment(), arguments);
  }

  Map<String, String> environment() {
    return Map.of("TASUKI_SERVER", server.url(), "TASUKI_TOKEN", "t0ken");
  }

  /** Answers a line such as {@code GET /api/v1/runs} with this status and value. */
  void answer(String line, int status, Object body) {
    answers.put(
        line,
        LoopbackHttp.Response.text(status, body instanceof String text ? text : Json.write(body)));
  }

  /** Answers the next request that has no such answer yet with this, whatever it asks. */
  void answerOnce(int status, Object body) {
    first.add(LoopbackHttp.Response.text(status, Json.write(body)));
  }

  /** Answers it with status 200, this value and these headers. */
  void answer(String line, Object body, Map<String, String> headers) {
    LoopbackHttp.Response plain = LoopbackHttp.Response.text(200, Json.write(body));
    answers.put(
        line,
        new LoopbackHttp.Response(200, plain.contentType(), plain.body(), new TreeMap<>(headers)));
  }

  List<String> bodies(String method) {
    return requests.stream()
        .filter(request -> request.line().startsWith(method + " "))
        .map(Request::body)
        .toList();
  }

  /** The first thing that was sent to it. */
  <T> T sent(Class<T> type) {
    return Json.read(bodies("POST").getFirst(), type);
  }

  private Optional<LoopbackHttp.Response> handle(LoopbackHttp.Request request) {
    String line =
        request.method()
            + " "
            + request.rawPath()
            + (request.query().isEmpty() ? "" : "?" + request.query());
    requests.add(new Request(line, request.header("authorization"), request.body().text()));
    return Optional.ofNullable(first.poll())
        .or(() -> Optional.of(answers.getOrDefault(line, unfolded(line))));
  }

  /** A run without long loops is the same whether it is folded or not. */
  private LoopbackHttp.Response unfolded(String line) {
    return answers.getOrDefault(
        line.replace("?folded=true", ""), LoopbackHttp.Response.text(404, "nothing here"));
  }

  @Override
  public void close() {
    server.close();
  }
}
