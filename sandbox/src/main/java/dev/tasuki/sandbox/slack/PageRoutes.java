package dev.tasuki.sandbox.slack;

import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Serves the fake Slack page and its API. API calls require a custom header that cross-site pages
 * cannot send.
 */
final class PageRoutes {
  private static final Duration POLL = Duration.ofSeconds(20);
  private static final String OURS = "X-Tasuki-Page";
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'";

  private final FakeSlack fake;
  private final FakeSlack.Options options;
  private final Workspace workspace;
  private final ChannelPage page = new ChannelPage();

  PageRoutes(FakeSlack fake, FakeSlack.Options options, Workspace workspace) {
    this.fake = fake;
    this.options = options;
    this.workspace = workspace;
  }

  Response serve(Request request) throws InterruptedException {
    String path = request.path();
    boolean reads = "GET".equals(request.method());
    if (reads && path.equals("/")) {
      return file("text/html", page.shell(options.users())).with("Content-Security-Policy", POLICY);
    }
    if (reads && path.equals("/page.js")) {
      return file("text/javascript", ResourceText.of(PageRoutes.class, "page.js"));
    }
    if (reads && path.equals("/page.css")) {
      return file("text/css", ResourceText.of(PageRoutes.class, "page.css"));
    }
    if (!request.headers().containsKey(OURS)) {
      return Response.text(404, "there is nothing here");
    }
    Map<String, Object> in = JsonTrees.parseMap(request.body().text()).orElse(Map.of());
    String user = JsonTrees.text(in.get("user"));
    if (options.users().stream().noneMatch(u -> u.id().equals(user))) {
      return Response.text(400, "there is no such user");
    }
    Gestures person = fake.as(user);
    UnaryOperator<String> given = key -> JsonTrees.text(in.get(key));
    return switch (path) {
      case "/page/state" -> state(user, in);
      case "/page/click" ->
          done(
              given.apply("message").isEmpty()
                  ? person.clickInWindow(given.apply("action"), given.apply("value"))
                  : person.click(
                      fake.message(user, given.apply("message")),
                      given.apply("action"),
                      given.apply("value")));
      case "/page/about" ->
          done(person.shortcut(WebApi.json(fake.message(user, given.apply("message")), false)));
      case "/page/fill" -> {
        person.fill(
            given.apply("field"),
            Json.convert(in.getOrDefault("values", List.of()), String[].class));
        yield Response.json(200, Map.of());
      }
      case "/page/choices" ->
          Response.json(200, person.choices(given.apply("field"), given.apply("typed")));
      case "/page/locale" -> {
        fake.directory().set(user, "locale", given.apply("locale"));
        yield Response.json(200, Map.of());
      }
      case "/page/submit" -> done(person.submit());
      case "/page/cancel" -> {
        fake.cancel(user);
        yield Response.json(200, Map.of());
      }
      case "/page/command" -> done(person.in(shown(user, in)).command(given.apply("text")));
      default -> Response.text(404, "there is nothing here");
    };
  }

  private Response state(String user, Map<String, Object> in) throws InterruptedException {
    long seen = in.get("seen") instanceof Number number ? number.longValue() : -1;
    long version = workspace.awaitNewer(seen, POLL);
    Optional<OpenView> modal = workspace.view(user);
    List<EphemeralMessage> told = workspace.ephemerals(user);
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("version", version);
    answer.put("channel", page.channel(fake.messages(shown(user, in)), told));
    answer.put("channels", fake.channels(user));
    answer.put("shown", shown(user, in));
    answer.put("modalId", modal.map(open -> open.id() + ":" + open.revision()).orElse(""));
    answer.put("modal", modal.map(page::modal).orElse(""));
    return Response.json(200, answer);
  }

  /** The channel that the page asks for, if the user can open it. */
  private String shown(String user, Map<String, Object> in) {
    String asked = JsonTrees.text(in.get("channel"));
    return fake.channels(user).containsKey(asked) ? asked : options.channel();
  }

  private static Response done(FakeSlack.Answer answer) {
    return Response.json(200, answer);
  }

  private static Response file(String type, String text) {
    return new Response(200, type + "; charset=utf-8", Content.of(text));
  }
}
