package dev.tasuki.sandbox.git;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.fake.ChangingRequest;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A request to a fake Git server. */
final class ForgeCall {
  private final Request http;
  private final EffectLog effects;
  private String captured = "";

  /** The server refuses the request. */
  static final class ForgeRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient Response response;

    ForgeRefusal(int status, Object body) {
      this.response = Response.json(status, body);
    }
  }

  ForgeCall(Request http, EffectLog effects) {
    this.http = http;
    this.effects = effects;
  }

  Request http() {
    return http;
  }

  /** Whether method and decoded path match. A group of the pattern is then {@link #captured}. */
  boolean is(String pattern) {
    Matcher match = Pattern.compile(pattern).matcher(http.method() + " " + http.path());
    boolean matches = match.matches();
    captured = matches && match.groupCount() > 0 ? match.group(1) : "";
    return matches;
  }

  String captured() {
    return captured;
  }

  /** The pull request whose number was captured. */
  HostedPullRequest numbered(HostedProject project) {
    long number = Long.parseLong(captured);
    check(number >= 1 && number <= project.requests().size(), 404, "Not Found");
    return project.requests().get((int) number - 1);
  }

  String query(String name, String usual) {
    return http.parameters().getOrDefault(name, usual);
  }

  JsonNode body() {
    if (http.body().isEmpty()) {
      return Json.mapper().createObjectNode();
    }
    check(
        http.header("content-type").startsWith("application/json"), 415, "Unsupported Media Type");
    return Json.read(http.body().text(), JsonNode.class);
  }

  /** The page of a list that the query asks for. */
  Response page(Stream<?> all, int usualSize) {
    long size = Math.min(100, Long.parseLong(query("per_page", Integer.toString(usualSize))));
    long before = (Long.parseLong(query("page", "1")) - 1) * size;
    return Response.json(200, all.skip(before).limit(size).toList());
  }

  void effect(String verb, String resource, HostedProject project, String name) {
    Effect effect = new Effect(verb, resource, project.name + "/" + name, "", "");
    effects.add(new ChangingRequest(effect, 200, true, Instant.now()));
  }

  void effect(String verb, HostedProject project, HostedPullRequest request) {
    effect(verb, "pull-requests", project, request.branch);
  }

  static void check(boolean holds, int status, String otherwise) {
    if (!holds) {
      throw new ForgeRefusal(status, Map.of("message", otherwise));
    }
  }
}
