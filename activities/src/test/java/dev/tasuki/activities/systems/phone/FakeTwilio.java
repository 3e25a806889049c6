package dev.tasuki.activities.systems.phone;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.InputSource;

/**
 * Twilio's calls and Studio executions. It checks login, form, numbers and TwiML; a call ends at
 * the second poll.
 */
public final class FakeTwilio implements AutoCloseable {
  public static final String FLOW = "FW22222222222222222222222222222222";
  private static final String ACCOUNT = "AC" + "1".repeat(32);

  /** Number and spoken text of each call. */
  public final List<String> calls = new CopyOnWriteArrayList<>();

  /**
   * The status with which requests of a method are refused; with 0 they have their effect and no
   * answer.
   */
  public final Map<String, Integer> faults = new ConcurrentHashMap<>();

  public volatile String ending = "completed";
  private final AtomicInteger looks = new AtomicInteger();
  private final LoopbackServer server = new LoopbackServer(this::serve);

  public String keys() {
    return "kind: twilio, url: '%s', account-sid: %s, token: env:SECRET, from: '+15005550006'"
        .formatted(server.url(), ACCOUNT);
  }

  private void serve(HttpExchange exchange) throws IOException {
    boolean known =
        okhttp3.Credentials.basic(ACCOUNT, HandlersOfYaml.SECRET)
            .equals(exchange.getRequestHeaders().getFirst("Authorization"));
    int fault = known ? faults.getOrDefault(exchange.getRequestMethod(), -1) : 401;
    if (fault > 0) {
      exchange.getResponseHeaders().set("Retry-After", "7");
      LoopbackServer.answer(exchange, fault, "text/html", "<p>no: " + HandlersOfYaml.SECRET);
      return;
    }
    String path =
        exchange
            .getRequestURI()
            .getPath()
            .replace("/2010-04-01/Accounts/" + ACCOUNT + "/", "")
            .replace("/v2/Flows/" + FLOW + "/", "");
    Map<String, ?> answer =
        switch (exchange.getRequestMethod() + " " + path) {
          case "POST Calls.json" -> place(exchange, "CA1");
          case "GET Calls.json" -> Map.of("calls", List.of());
          case "GET /v2/Flows/" + FLOW -> Map.of("sid", FLOW);
          case "POST Executions" -> place(exchange, "FN1");
          case "GET Calls/CA1.json" ->
              Map.of("status", looks.incrementAndGet() < 2 ? "ringing" : ending);
          case "GET Executions/FN1" ->
              Map.of("status", looks.incrementAndGet() < 2 ? "active" : "ended");
          case "GET Executions/FN1/Context" ->
              Map.of(
                  "context",
                  Map.of(
                      "flow",
                      Map.of("variables", looks.get() < 2 ? Map.of() : Map.of(ending, "true"))));
          default -> Map.of();
        };
    if (fault != 0) {
      LoopbackServer.answer(
          exchange, answer.isEmpty() ? 400 : 200, "application/json", Json.write(answer));
    }
    exchange.close();
  }

  private Map<String, String> place(HttpExchange exchange, String sid) throws IOException {
    Map<String, String> form =
        Stream.of(new String(exchange.getRequestBody().readAllBytes(), UTF_8).split("&", -1))
            .map(pair -> pair.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    String twiml = form.getOrDefault("Twiml", "");
    if (!"application/x-www-form-urlencoded"
            .equals(exchange.getRequestHeaders().getFirst("Content-Type"))
        || twiml.length() > 4_000
        || !Stream.of("To", "From")
            .allMatch(key -> form.getOrDefault(key, "").matches("\\+[1-9]\\d{6,14}"))) {
      return Map.of();
    }
    try {
      calls.add(
          form.get("To")
              + " "
              + (sid.startsWith("FN")
                  ? Json.mapper().readTree(form.get("Parameters")).path("message").asText()
                  : XPathFactory.newInstance()
                      .newXPath()
                      .evaluate(
                          "concat(/Response/Say/@language, ' ', /Response/Say)",
                          new InputSource(new StringReader(twiml)))));
    } catch (XPathExpressionException e) {
      return Map.of();
    }
    looks.set(0);
    return Map.of("sid", sid);
  }

  @Override
  public void close() {
    server.close();
  }
}
