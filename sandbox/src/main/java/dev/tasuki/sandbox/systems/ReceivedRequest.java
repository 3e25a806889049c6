package dev.tasuki.sandbox.systems;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.ChangingRequest;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A request to one simulated system, whose name is the first segment of its path. */
public final class ReceivedRequest {
  private final Request http;
  private final EffectLog effects;
  private String captured = "";

  /** The system refuses the request. */
  static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final int status;

    RefusedException(int status, String message) {
      super(message);
      this.status = status;
    }

    Response response() {
      return json(status, Map.of("message", String.valueOf(getMessage())));
    }
  }

  public ReceivedRequest(Request http, EffectLog effects) {
    this.http = http;
    this.effects = effects;
  }

  String system() {
    return http.path().split("/", -1)[1];
  }

  /** Whether method and path below the system match; a group of the pattern is then {@link #id}. */
  boolean is(String pattern) {
    Matcher match =
        Pattern.compile(pattern)
            .matcher(http.method() + " " + http.path().substring(system().length() + 1));
    boolean matches = match.matches();
    captured = matches && match.groupCount() > 0 ? match.group(1) : "";
    return matches;
  }

  String id() {
    return captured;
  }

  /** The item whose number, from 1, is the id. */
  <T> T numbered(List<T> all) {
    long number = Long.parseLong(captured);
    check(number >= 1 && number <= all.size(), 404, "Not Found");
    return all.get((int) number - 1);
  }

  List<String> queries(String name) {
    return Stream.of(http.query().split("&", -1))
        .filter(pair -> pair.startsWith(name + "="))
        .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), UTF_8))
        .toList();
  }

  public String query(String name, String usual) {
    return queries(name).stream().findFirst().orElse(usual);
  }

  JsonNode body() {
    expectHeader("content-type", "application/json", 415);
    return Json.read(http.body().text(), JsonNode.class);
  }

  /** Its refusal repeats what it got, as careless systems do. */
  void expectHeader(String name, String value, int status) {
    check(http.header(name).equals(value), status, "wrong " + name + ": " + http.header(name));
  }

  void effect(String verb, String name) {
    effects.add(
        new ChangingRequest(new Effect(verb, system(), name, "", ""), 200, true, Instant.now()));
  }

  static void check(boolean holds, int status, String otherwise) {
    if (!holds) {
      throw new RefusedException(status, otherwise);
    }
  }

  static ObjectNode object(Map<String, ?> fields) {
    return Json.mapper().valueToTree(fields);
  }

  public static Response json(int status, Object body) {
    return new Response(status, "application/json", Content.of(Json.write(body)));
  }

  static Response empty(int status) {
    return new Response(status, "application/json", Content.of(""));
  }
}
