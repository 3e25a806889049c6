package dev.tasuki.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Somebody who is signed in to the console of a sandbox, and reads its HTML without a browser. */
public final class ConsoleVisitor implements AutoCloseable {
  private static final Pattern TOKEN = Pattern.compile("name=\"token\" value=\"([^\"]+)\"");

  private final String origin;
  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .cookieHandler(new CookieManager())
          .build();

  /** Signs in as {@code tasuki open} lets a member do. */
  public ConsoleVisitor(Sandbox sandbox, String person) throws IOException, InterruptedException {
    this.origin = sandbox.starterUrl();
    String link = sandbox.api().post("/api/v1/sign-in-links", sandbox.person(person), "{}").body();
    URI url = URI.create(Json.read(link, SignInLink.class).url());
    var _ = send(HttpRequest.newBuilder(url).POST(HttpRequest.BodyPublishers.noBody()), 303);
  }

  public String page(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(origin + path)), 200);
  }

  /** Sends a form of this page; the page that answers it. */
  public String submit(String path, Map<String, String> fields)
      throws IOException, InterruptedException {
    Map<String, String> all = new TreeMap<>(fields);
    Matcher token = TOKEN.matcher(page(path));
    if (!token.find()) {
      throw new IOException(path + " has no form");
    }
    all.put("token", token.group(1));
    String body =
        all.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    return send(
        HttpRequest.newBuilder(URI.create(origin + path))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(body)),
        200);
  }

  private String send(HttpRequest.Builder request, int expected)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        client.send(
            request.timeout(Duration.ofMinutes(1)).build(), HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != expected) {
      throw new IOException(
          "%s answers %d: %s"
              .formatted(answer.uri().getPath(), answer.statusCode(), answer.body()));
    }
    return answer.body();
  }

  @Override
  public void close() {
    client.close();
  }
}
