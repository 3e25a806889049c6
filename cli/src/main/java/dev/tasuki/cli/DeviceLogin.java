package dev.tasuki.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.oauth2.sdk.Request;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceCode;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.protocol.api.login.LoginIssuer;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gets an ID token by the device flow (RFC 8628), which works where there is no browser, too. The
 * library builds the requests. The answers are read here, because those of Google and Okta depart
 * from the RFC.
 */
record DeviceLogin(Terminal terminal, Locale language) {
  private static final Duration ANSWER = Duration.ofSeconds(20);
  private static final int PAUSE_SECONDS = 5;

  String idToken(LoginIssuer issuer) throws InterruptedException {
    JsonNode discovery =
        send(
            HttpRequest.newBuilder(
                privateUrl(
                    issuer.url().replaceFirst("/$", "") + "/.well-known/openid-configuration")));
    ClientID client = new ClientID(issuer.clientId());
    DeviceAuthorizationRequest.Builder authorization =
        new DeviceAuthorizationRequest.Builder(client)
            .endpointURI(privateUrl(field(discovery, "device_authorization_endpoint")))
            .scope(Scope.parse(issuer.scope().orElse("openid email")));
    issuer
        .publicClientSecret()
        .ifPresent(secret -> authorization.customParameter("client_secret", secret));
    JsonNode code = post(authorization.build());
    Optional<CodeVerifier> verifier = Optional.empty();
    // RFC 8628 has no PKCE, but a client in Keycloak can require it.
    if (code.path("error_description").asText().contains("code_challenge")) {
      verifier = Optional.of(new CodeVerifier());
      CodeChallenge challenge = CodeChallenge.compute(CodeChallengeMethod.S256, verifier.get());
      code =
          post(
              authorization
                  .customParameter("code_challenge_method", "S256")
                  .customParameter("code_challenge", challenge.getValue())
                  .build());
    }
    TokenRequest.Builder token =
        new TokenRequest.Builder(
            privateUrl(field(discovery, "token_endpoint")),
            client,
            new DeviceCodeGrant(new DeviceCode(field(code, "device_code"))));
    issuer.publicClientSecret().ifPresent(secret -> token.customParameter("client_secret", secret));
    verifier.ifPresent(proof -> token.customParameter("code_verifier", proof.getValue()));
    return awaitConfirmation(code, token.build());
  }

  private String awaitConfirmation(JsonNode code, TokenRequest token) throws InterruptedException {
    // Google's name for it is older than the RFC.
    String page = code.has("verification_url") ? "verification_url" : "verification_uri";
    terminal.complain(
        Text.of(
                "cli.login.open",
                TerminalText.line(field(code, page)),
                TerminalText.line(field(code, "user_code")))
            .in(language));
    Instant expires = terminal.clock().instant().plusSeconds(code.path("expires_in").asInt(600));
    int pause = code.path("interval").asInt(PAUSE_SECONDS);
    while (true) {
      Thread.sleep(Duration.ofSeconds(pause));
      JsonNode answer = post(token);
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
    String refusal = Text.of("cli.login.https", TerminalText.line(url)).in(language);
    try {
      return Optional.of(new URI(url))
          .filter(PrivateUrls::isPrivate)
          .orElseThrow(() -> new CliException(ExitCode.NO, refusal));
    } catch (URISyntaxException e) {
      throw new CliException(ExitCode.NO, refusal, e);
    }
  }

  private String field(JsonNode answer, String name) {
    if (!answer.path(name).isTextual() || answer.path(name).asText().isBlank()) {
      throw new CliException(
          ExitCode.NO,
          Text.of("cli.login.refused", name, TerminalText.line(reason(answer))).in(language));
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

  private JsonNode post(Request request) throws InterruptedException {
    HTTPRequest form = request.toHTTPRequest();
    return send(
        HttpRequest.newBuilder(form.getURI())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form.getBody())));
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
          Text.of("cli.login.unreachable", request.uri()).in(language)
              + CommandOutbound.detail(outbound, request.uri(), e, terminal.language()),
          e);
    }
  }
}
