package dev.tasuki.sandbox.slack;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The page and what it calls. Its calls need a header that no other site's page can send. */
final class PageRoutes {
  private static final Duration POLL = Duration.ofSeconds(20);
  private static final String OURS = "X-Tasuki-Page";
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'";

  private final SlackStandIn standIn;
  private final SlackStandIn.Options options;
  private final Workspace workspace;
  private final ChannelPage page = new ChannelPage();

  PageRoutes(SlackStandIn standIn, SlackStandIn.Options options, Workspace workspace) {
    this.standIn = standIn;
    this.options = options;
    this.workspace = workspace;
  }

  HttpReply serve(HttpExchange exchange) throws IOException, InterruptedException {
    String path = exchange.getRequestURI().getPath();
    boolean reads = "GET".equals(exchange.getRequestMethod());
    if (reads && path.equals("/")) {
      return HttpReply.of(200, "text/html; charset=utf-8", page.shell(options.users()))
          .with("Content-Security-Policy", POLICY);
    }
    if (reads && path.equals("/page.js")) {
      return HttpReply.of(200, "text/javascript; charset=utf-8", resource("page.js"));
    }
    if (reads && path.equals("/page.css")) {
      return HttpReply.of(200, "text/css; charset=utf-8", resource("page.css"));
    }
    if (exchange.getRequestHeaders().getFirst(OURS) == null) {
      return HttpReply.text(404, "there is nothing here");
    }
    Map<String, Object> in = JsonTrees.parseMap(SlackServer.body(exchange)).orElse(Map.of());
    String user = JsonTrees.text(in.get("user"));
    if (options.users().stream().noneMatch(u -> u.id().equals(user))) {
      return HttpReply.text(400, "there is no such user");
    }
    Gestures person = standIn.as(user);
    UnaryOperator<String> given = key -> JsonTrees.text(in.get(key));
    return switch (path) {
      case "/page/state" -> state(user, in);
      case "/page/click" ->
          done(
              given.apply("message").isEmpty()
                  ? person.clickInWindow(given.apply("action"), given.apply("value"))
                  : person.click(
                      standIn.message(user, given.apply("message")),
                      given.apply("action"),
                      given.apply("value")));
      case "/page/about" ->
          done(person.shortcut(WebApi.json(standIn.message(user, given.apply("message")), false)));
      case "/page/fill" -> {
        person.fill(
            given.apply("field"),
            Json.convert(in.getOrDefault("values", List.of()), String[].class));
        yield HttpReply.json(200, "{}");
      }
      case "/page/choices" ->
          HttpReply.json(
              200, Json.write(person.choices(given.apply("field"), given.apply("typed"))));
      case "/page/locale" -> {
        standIn.directory().set(user, "locale", given.apply("locale"));
        yield HttpReply.json(200, "{}");
      }
      case "/page/submit" -> done(person.submit());
      case "/page/cancel" -> {
        standIn.cancel(user);
        yield HttpReply.json(200, "{}");
      }
      case "/page/command" -> done(standIn.command(user, JsonTrees.text(in.get("text"))));
      default -> HttpReply.text(404, "there is nothing here");
    };
  }

  private HttpReply state(String user, Map<String, Object> in) throws InterruptedException {
    long seen = in.get("seen") instanceof Number number ? number.longValue() : -1;
    long version = workspace.awaitNewer(seen, POLL);
    Optional<OpenView> modal = workspace.view(user);
    List<EphemeralMessage> told = workspace.ephemerals(user);
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("version", version);
    answer.put("channel", page.channel(standIn.messages(JsonTrees.text(in.get("channel"))), told));
    answer.put("channels", standIn.channelNames());
    answer.put("shown", in.getOrDefault("channel", options.channel()));
    answer.put("modalId", modal.map(open -> open.id() + ":" + open.revision()).orElse(""));
    answer.put("modal", modal.map(page::modal).orElse(""));
    return HttpReply.json(200, Json.write(answer));
  }

  private static HttpReply done(SlackStandIn.Answer answer) {
    return HttpReply.json(200, Json.write(answer));
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = PageRoutes.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IOException("the stand-in's " + name + " is not on the class path");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
