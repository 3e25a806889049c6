package dev.tasuki.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.protocol.api.ApiProblem;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/** The starter's API, as the person whose token it carries. Every failure is one clear message. */
public final class Api implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration ANSWER = Duration.ofSeconds(40);
  private static final Duration UPLOAD = Duration.ofMinutes(5);

  private final URI base;
  private final String token;
  private final Optional<Text> tokenAdvice;
  private final Locale language;
  private final HttpClient client;
  private final Outbound outbound;

  /** The advice is shown if the starter does not accept the token. */
  public Api(
      URI base, String token, Optional<Text> tokenAdvice, Outbound outbound, Locale language) {
    this.outbound = outbound;
    this.client = outbound.http(CONNECT);
    this.base = base;
    this.token = token;
    this.tokenAdvice = tokenAdvice;
    this.language = language;
  }

  /** An answer, whole and as the server wrote it. */
  public record Reply<T>(T value, String json, HttpHeaders headers) {}

  public <T> Reply<T> get(String path, Class<T> type) {
    return send(request(path).GET().build(), Json.mapper().constructType(type));
  }

  public <T> Reply<List<T>> list(String path, Class<T> item) {
    return send(
        request(path).GET().build(),
        Json.mapper().getTypeFactory().constructCollectionType(List.class, item));
  }

  public <T> Reply<T> post(String path, Object body, Class<T> type) {
    return send(posting(path, Json.write(body)), Json.mapper().constructType(type));
  }

  /** The server takes all requests with this key for one. */
  public <T> Reply<T> postOnce(String path, Object body, String key, Class<T> type) {
    HttpRequest request =
        HttpRequest.newBuilder(posting(path, Json.write(body)), (_, _) -> true)
            .header("Idempotency-Key", key)
            .build();
    return send(request, Json.mapper().constructType(type));
  }

  /** Sends the content of a file. */
  public <T> Reply<T> upload(String path, byte[] content, Class<T> type) {
    HttpRequest request =
        request(path)
            .timeout(UPLOAD)
            .header("Content-Type", "application/octet-stream")
            .POST(HttpRequest.BodyPublishers.ofByteArray(content))
            .build();
    return send(request, Json.mapper().constructType(type));
  }

  /** Sends JSON as it is, and gives the answer as it came. */
  public String postText(String path, String body) {
    return new String(exchange(posting(path, body)).body(), StandardCharsets.UTF_8);
  }

  private HttpRequest posting(String path, String body) {
    return request(path)
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(body, StandardCharsets.UTF_8))
        .build();
  }

  /** What is no JSON, or is passed on as it is. */
  public byte[] bytes(String path) {
    return exchange(request(path).GET().build()).body();
  }

  @Override
  public void close() {
    client.shutdownNow();
  }

  /** Text as one segment of a path, or one value of a query. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(base.resolve("api/v1/" + path))
        .timeout(ANSWER)
        .header("Accept", "application/json, application/problem+json")
        .header("Authorization", "Bearer " + token);
  }

  private HttpResponse<byte[]> exchange(HttpRequest request) {
    HttpResponse<byte[]> response;
    try {
      response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (IOException e) {
      throw unreachable(request, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.CANNOT_REACH, Text.of("cli.interrupted").in(language), e);
    }
    if (response.statusCode() / 100 != 2) {
      throw refused(response);
    }
    return response;
  }

  private <T> Reply<T> send(HttpRequest request, JavaType type) {
    HttpResponse<byte[]> response = exchange(request);
    String body = new String(response.body(), StandardCharsets.UTF_8);
    try {
      return new Reply<>(Json.mapper().readValue(body, type), body, response.headers());
    } catch (JsonProcessingException e) {
      e.clearLocation();
      throw new CliException(
          ExitCode.CANNOT_REACH, Text.of("cli.server.other", base).in(language), e);
    }
  }

  private CliException unreachable(HttpRequest request, IOException e) {
    Optional<ProxyRefusal> refusal = ProxyRefusal.in(e);
    if (refusal.isPresent()) {
      return new CliException(
          ExitCode.CANNOT_REACH,
          RunbookError.STARTER_UNREACHABLE.id()
              + ": "
              + base
              + ": "
              + refusal.get().withAdvice().in(language),
          e);
    }
    boolean unsent =
        e instanceof ConnectException
            || e instanceof SSLHandshakeException
            || e.getCause() instanceof UnresolvedAddressException;
    String key =
        unsent || request.method().equals("GET") ? "cli.server.unreachable" : "cli.server.noanswer";
    return new CliException(
        ExitCode.CANNOT_REACH,
        RunbookError.STARTER_UNREACHABLE.id()
            + ": "
            + Text.of(key, base).in(language)
            + CommandOutbound.detail(outbound, base, e, language),
        e);
  }

  private CliException refused(HttpResponse<byte[]> response) {
    Optional<ApiProblem> problem = problem(new String(response.body(), StandardCharsets.UTF_8));
    if (problem.isEmpty()) {
      return new CliException(
          response.statusCode() >= 500 ? ExitCode.CANNOT_REACH : ExitCode.NO,
          Text.of("cli.server.status", base, response.statusCode()).in(language));
    }
    Optional<RunbookError> error = RunbookError.byId(problem.get().code());
    ExitCode code = error.map(ExitCode::of).orElse(ExitCode.NO);
    Text detail = problem.get().detailText();
    StringBuilder message =
        new StringBuilder(problem.get().code())
            .append(": ")
            .append(
                TerminalText.line(
                    error
                        .map(known -> ErrorText.of(known, detail, language))
                        .orElse(detail.english())));
    for (Text line : problem.get().differenceTexts()) {
      message.append("\n  ").append(TerminalText.line(line.in(language)));
    }
    if (error.equals(Optional.of(RunbookError.UNAUTHENTICATED))) {
      tokenAdvice.ifPresent(advice -> message.append("\n  ").append(advice.in(language)));
    }
    return new CliException(code, message.toString());
  }

  private static Optional<ApiProblem> problem(String body) {
    try {
      ApiProblem problem = Json.read(body, ApiProblem.class);
      return Optional.of(problem).filter(found -> whole(found));
    } catch (IllegalArgumentException e) {
      // Some proxy's page: the status says what can be said.
      return Optional.empty();
    }
  }

  /** What another server calls a problem may lack parts of ours. */
  @SuppressWarnings("ConstantConditions")
  private static boolean whole(ApiProblem problem) {
    return problem.code() != null && !problem.detailText().isEmpty();
  }
}
