package dev.tasuki.sandbox.slack;

import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.fake.Moment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The HTTP side of the fake: the Web API, response URLs, and the page. */
final class SlackServer {

  private final String token;
  private final Workspace workspace;
  private final WebApi api;
  private final Barriers<String> barriers;
  private final FakeSlack fake;
  private final Scopes scopes;
  private final PageRoutes page;

  SlackServer(
      FakeSlack fake,
      FakeSlack.Options options,
      Workspace workspace,
      WebApi api,
      Barriers<String> barriers,
      Scopes scopes) {
    this.token = options.token();
    this.workspace = workspace;
    this.api = api;
    this.barriers = barriers;
    this.fake = fake;
    this.scopes = scopes;
    this.page = new PageRoutes(fake, options, workspace);
  }

  Optional<Response> answer(Request request) throws InterruptedException {
    if (request.path().startsWith("/api/")) {
      return api(request);
    }
    return Optional.of(
        request.path().startsWith("/respond/") ? respond(request) : page.serve(request));
  }

  private Optional<Response> api(Request request) throws InterruptedException {
    String method = request.path().substring("/api/".length());
    SortedMap<String, String> in = request.form();
    String shown =
        Optional.ofNullable(request.headers().get("authorization"))
            .map(header -> header.replaceFirst("^Bearer ", ""))
            .orElse(in.getOrDefault("token", ""));
    in.remove("token");
    if (!barriers.pass(method, Moment.BEFORE_EFFECT)) {
      return Optional.empty();
    }
    Optional<SlackFaults.Fault> fault = fake.faults().take(method, in.getOrDefault("channel", ""));
    Response reply;
    if (fault.isPresent()) {
      workspace.record(new SlackCall(method, in, fault.get().word()));
      reply = Response.json(fault.get().status(), Map.of("ok", false, "error", fault.get().word()));
      if (fault.get().status() == 429) {
        reply = reply.with("Retry-After", Long.toString(fault.get().retryAfterSeconds()));
      }
    } else {
      reply = answered(method, in, shown);
    }
    return barriers.pass(method, Moment.AFTER_EFFECT) ? Optional.of(reply) : Optional.empty();
  }

  private Response answered(String method, SortedMap<String, String> in, String shown) {
    try {
      if (shown.isEmpty()) {
        throw new WebApi.Refusal("not_authed");
      }
      boolean connects = method.equals("apps.connections.open");
      if (!shown.equals(connects ? fake.appToken() : token)) {
        throw new WebApi.Refusal("invalid_auth");
      }
      Optional<String> lacking =
          scopes.lacking(
              method,
              WebApi.flag(in, "is_private") || fake.isPrivate(in.getOrDefault("channel", "")));
      if (lacking.isPresent()) {
        return unscoped(method, in, lacking.get());
      }
      Map<String, Object> answer =
          connects ? WebApi.ok("url", fake.socket().url()) : api.call(method, in);
      workspace.record(new SlackCall(method, in, ""));
      return Response.json(200, answer).with("X-OAuth-Scopes", scopes.text());
    } catch (WebApi.Refusal e) {
      workspace.record(new SlackCall(method, in, e.word()));
      Map<String, Object> answer = new LinkedHashMap<>();
      answer.put("ok", false);
      answer.put("error", e.word());
      if (!e.details().isEmpty()) {
        answer.put("response_metadata", Map.of("messages", e.details()));
      }
      return Response.json(200, answer);
    }
  }

  private Response unscoped(String method, SortedMap<String, String> in, String needed) {
    workspace.record(new SlackCall(method, in, "missing_scope"));
    return Response.json(
            200,
            Map.of(
                "ok", false, "error", "missing_scope", "needed", needed, "provided", scopes.text()))
        .with("X-OAuth-Scopes", scopes.text());
  }

  private Response respond(Request request) {
    String id = request.path().substring("/respond/".length());
    Map<String, Object> json = JsonTrees.parseMap(request.body().text()).orElse(Map.of());
    List<Map<String, Object>> blocks = JsonTrees.list(json.get("blocks"));
    if (!BlockRules.ofMessage(blocks).isEmpty() || BlockRules.tooLong(blocks)) {
      return Response.text(400, "invalid_blocks");
    }
    return workspace.respond(id, JsonTrees.text(json.get("text")), blocks)
        ? Response.text(200, "ok")
        : Response.text(404, "used_url or expired_url");
  }
}
