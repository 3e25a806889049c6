package dev.tasuki.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.protocol.api.login.LoginIssuer;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Messages;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/** Gets an ID token by the device flow (RFC 8628), which works where there is no browser, too. */
record DeviceLogin(Terminal terminal, Messages texts) {
  private static final Duration ANSWER = Duration.ofSeconds(20);
  private static final int PAUSE_SECONDS = 5;
  private static final SecureRandom RANDOM = new SecureRandom();

  String idToken(LoginIssuer issuer) throws InterruptedException {
    JsonNode discovery =
        send(
            HttpRequest.newBuilder(
                privateUrl(
                    issuer.url().replaceFirst("/$", "") + "/.well-known/openid-configuration")));
    String client =
        "client_id="
            + Api.encoded(issuer.clientId())
            + issuer.publicClientSecret().map(it -> "&client_secret=" + Api.encoded(it)).orElse("");
    String device = field(discovery, "device_authorization_endpoint");
    String asking = client + "&scope=" + Api.encoded(issuer.scope().orElse("openid email"));
    JsonNode code = post(device, asking);
    String proof = "";
    // RFC 8628 has no PKCE, but a client in Keycloak can require it.
    if (code.path("error_description").asText().contains("code_challenge")) {
      byte[] random = new byte[32];
      RANDOM.nextBytes(random);
      String verifier = base64(random);
      code = post(device, asking + "&code_challenge_method=S256&code_challenge=" + hash(verifier));
      proof = "&code_verifier=" + verifier;
    }
    String grant =
        client
            + proof
            + "&grant_type=urn:ietf:params:oauth:grant-type:device_code&device_code="
            + Api.encoded(field(code, "device_code"));
    // Google's name for it is older than the RFC.
    String page = code.has("verification_url") ? "verification_url" : "verification_uri";
    terminal.complain(
        texts.text(
            "login.open",
            TerminalText.line(field(code, page)),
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
          ExitCode.NO, texts.text("login.refused", name, TerminalText.line(reason(answer))));
    }
    return answer.path(name).asText();
  }

  /** In the fields of RFC 6749, or in those of Google or Okta. */
  private static String reason(JsonNode answer) {
    return Stream.of("error", "error_code", "errorCode", "error_description", "errorSummary")
        .map(name -> answer.path(name).asText())
        .filter(said -> !said.isEmpty())
        .reduce((code, description) -> code + ": " + description)
        .orElse("-");
  }

  private static String hash(String verifier) {
    String digest = Json.digestOfText(verifier);
    return base64(HexFormat.of().parseHex(digest.substring(digest.indexOf(':') + 1)));
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private JsonNode post(String url, String form) throws InterruptedException {
    return send(
        HttpRequest.newBuilder(privateUrl(url))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form)));
  }

  private JsonNode send(HttpRequest.Builder builder) throws InterruptedException {
    HttpRequest request = builder.timeout(ANSWER).header("Accept", "application/json").build();
    Outbound outbound = CommandOutbound.of(terminal);
    try (HttpClient client = outbound.http(ANSWER)) {
      return Json.mapper()
          .readTree(client.send(request, HttpResponse.BodyHandlers.ofString()).body());
    } catch (IOException e) {
      throw new CliException(
          ExitCode.CANNOT_REACH,
          texts.text("login.unreachable", request.uri())
              + CommandOutbound.detail(outbound, request.uri(), e, terminal.language()),
          e);
    }
  }
}
