package dev.tasuki.starter.alert.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads rules and series from the API of Prometheus. Throws {@link UncheckedIOException}. */
final class PrometheusServer {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final HttpClient http;
  private final String url;
  private final String token;
  private final Map<String, Optional<RuleSeries>> series = new HashMap<>();

  PrometheusServer(HttpClient http, String url, String token) {
    this.http = http;
    this.url = url.replaceFirst("/+$", "");
    this.token = token;
  }

  JsonNode rules() {
    return get("rules").orElseThrow(() -> failure("rules", 404));
  }

  /** Empty for servers that only have the query API, such as Thanos. */
  Map<String, String> externalLabels() {
    return get("status/config").stream()
        .flatMap(data -> RuleSet.documents(data.path("yaml").asText()).stream())
        .map(configuration -> texts(configuration.at("/global/external_labels")))
        .findFirst()
        .orElse(Map.of());
  }

  /** One series of the last hour; empty if there is none. */
  Optional<RuleSeries> series(String selector) {
    return series.computeIfAbsent(
        selector,
        _ ->
            get("series?limit=1&start=%d&match%%5B%%5D=%s"
                    .formatted(
                        Instant.now().minus(Duration.ofHours(1)).getEpochSecond(),
                        URLEncoder.encode(selector, UTF_8)))
                .filter(found -> !found.isEmpty())
                .map(found ->
                    new RuleSeries(texts(found.path(0)), _ -> false, List.of())
                        .with("__name__", "")));
  }

  private Optional<JsonNode> get(String path) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + "/api/v1/" + path)).timeout(PATIENCE);
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    try {
      HttpResponse<InputStream> answer =
          http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = answer.body()) {
        return switch (answer.statusCode()) {
          case 200 -> Optional.of(Json.mapper().readTree(RuleSet.text(body)).path("data"));
          case 404 -> Optional.empty();
          default -> throw failure(path, answer.statusCode());
        };
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new IOException(e));
    }
  }

  private static UncheckedIOException failure(String path, int status) {
    return new UncheckedIOException(new IOException("/api/v1/" + path + ": HTTP " + status));
  }

  private static Map<String, String> texts(JsonNode object) {
    Map<String, String> texts = new TreeMap<>();
    object.forEachEntry((name, value) -> texts.put(name, value.asText()));
    return texts;
  }
}
