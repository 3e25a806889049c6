package dev.tasuki.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.protocol.api.LoginIssuer;
import dev.tasuki.runs.view.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Messages;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Gets an ID token by the device flow (RFC 8628), which works where there is no browser, too. */
record DeviceLogin(Terminal terminal, Messages texts) {
  private static final Duration ANSWER = Duration.ofSeconds(20);
  private static final int PAUSE_SECONDS = 5;

  String idToken(LoginIssuer issuer) throws InterruptedException {
    JsonNode discovery =
        send(
            HttpRequest.newBuilder(
                privateUrl(
                    issuer.url().replaceFirst("/$", "") + "/.well-known/openid-configuration")));
    String client = "client_id=" + Api.encoded(issuer.clientId());
    JsonNode code =
        post(field(discovery, "device_authorization_endpoint"), client + "&scope=openid%20email");
    String grant =
        client
            + "&grant_type=urn:ietf:params:oauth:grant-type:device_code&device_code="
            + Api.encoded(field(code, "device_code"));
    terminal.complain(
        texts.text(
            "login.open",
            TerminalText.line(field(code, "verification_uri")),
            TerminalText.line(field(code, "user_code"))));
    Instant expires = terminal.clock().instant().plusSeconds(code.path("expires_in").asInt(600));
    int pause = code.path("interval").asInt(PAUSE_SECONDS);
    while (true) {
      Thread.sleep(Duration.ofSeconds(pause));
      JsonNode answer = post(field(discovery, "token_endpoint"), grant);
      String error = answer.path("error").asText();
      if (!error.matches("authorization_pending|slow_down")
          || terminal.clock().instant().isAfter(expires)) {
        return field(answer, "id_token");
      }
      pause += error.equals("slow_down") ? PAUSE_SECONDS : 0;
    }
  }

  /** An address that a token may be sent to. */
  URI privateUrl(String url) {
    String refusal = texts.text("login.https", TerminalText.line(url));
    try {
      return Optional.of(new URI(url))
          .filter(PrivateUrls::isPrivate)
          .orElseThrow(() -> new CliException(ExitCode.NO, refusal));
    } catch (URISyntaxException e) {
      throw new CliException(ExitCode.NO, refusal, e);
    }
  }

  private String field(JsonNode answer, String name) {
    if (!answer.path(name).isTextual()) {
      throw new CliException(
          ExitCode.NO,
          texts.text("login.refused", name, TerminalText.line(answer.path("error").asText("-"))));
    }
    return answer.path(name).asText();
  }

  private JsonNode post(String url, String form) throws InterruptedException {
    return send(
        HttpRequest.newBuilder(privateUrl(url))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form)));
  }

  private JsonNode send(HttpRequest.Builder builder) throws InterruptedException {
    HttpRequest request = builder.timeout(ANSWER).header("Accept", "application/json").build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return Json.mapper()
          .readTree(client.send(request, HttpResponse.BodyHandlers.ofString()).body());
    } catch (IOException e) {
      throw new CliException(
          ExitCode.CANNOT_REACH, texts.text("login.unreachable", request.uri()), e);
    }
  }
}
