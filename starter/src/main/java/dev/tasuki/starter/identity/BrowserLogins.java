package dev.tasuki.starter.identity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.console.ConsoleSettings;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Signs members in to the console with OpenID Connect: the code flow, with PKCE. */
@Singleton
public final class BrowserLogins {
  public static final String CALLBACK = ConsoleLinks.ROOT + "/callback";

  private final TasukiConfiguration configuration;
  private final Secrets secrets;
  private final OidcLogins logins;
  private final ConsoleSessions sessions;
  private final IssuerDocuments documents;

  /**
   * A sign-in that has begun.
   *
   * @param secret which the browser keeps in a cookie; state, nonce and verifier follow from it
   */
  public record Started(String url, String secret) {}

  private record Client(
      ApiSettings.Issuer issuer, String id, Optional<String> secret, String callback) {}

  BrowserLogins(
      TasukiConfiguration configuration,
      Secrets secrets,
      OidcLogins logins,
      ConsoleSessions sessions) {
    this.configuration = configuration;
    this.secrets = secrets;
    this.logins = logins;
    this.sessions = sessions;
    this.documents = new IssuerDocuments(Outbound.of(configuration, secrets));
  }

  /**
   * Where the browser goes to sign in.
   *
   * @throws RunbookException {@code ISSUER_UNREACHABLE}
   */
  public Started start() {
    Client client = client();
    String secret = ConsoleSessions.unguessable();
    URI endpoint = endpoint(client, discovery(client), "authorization_endpoint");
    String query =
        form(
            Map.of(
                "response_type", "code",
                "client_id", client.id(),
                "redirect_uri", client.callback(),
                "scope", client.issuer().matchesSub() ? "openid email" : "openid email profile",
                "state", hash("state " + secret),
                "nonce", hash("nonce " + secret),
                "code_challenge", hash(hash("verifier " + secret)),
                "code_challenge_method", "S256"));
    return new Started(endpoint + (endpoint.getRawQuery() == null ? "?" : "&") + query, secret);
  }

  /**
   * Exchanges the code that the provider sent the browser back with.
   *
   * @param secret of the browser's cookie; absent if it has none
   * @param answer the parameters of the callback
   * @throws RunbookException {@code UNAUTHENTICATED}, {@code ISSUER_UNREACHABLE}
   */
  public ConsoleSessions.Begun finish(Optional<String> secret, UnaryOperator<String> answer) {
    String own =
        secret
            .filter(it -> SecretComparison.same(answer.apply("state"), hash("state " + it)))
            .orElseThrow(() -> refused(Text.of("console.other-browser")));
    if (answer.apply("code").isEmpty()) {
      throw denied(answer.apply("error"), answer.apply("error_description"));
    }
    Client client = client();
    try {
      SignedJWT token = SignedJWT.parse(idToken(client, answer.apply("code"), own));
      JWTClaimsSet claims = logins.claims(client.issuer(), token);
      Object party = Objects.requireNonNullElse(claims.getClaim("azp"), client.id());
      if (!client.issuer().isSpelled(String.valueOf(claims.getIssuer()))
          || !claims.getAudience().contains(client.id())
          || !party.equals(client.id())
          || !hash("nonce " + own).equals(claims.getClaim("nonce"))) {
        throw refused(Text.of("console.other-token", client.id()));
      }
      return sessions.begin(logins.credential(new VerifiedToken(client.issuer(), claims)));
    } catch (ParseException e) {
      throw OpenIdProvider.refused("it is no signed JWT");
    }
  }

  private String idToken(Client client, String code, String secret) {
    JsonNode discovery = discovery(client);
    Map<String, String> fields =
        new TreeMap<>(
            Map.of(
                "grant_type", "authorization_code",
                "code", code,
                "client_id", client.id(),
                "redirect_uri", client.callback(),
                "code_verifier", hash("verifier " + secret)));
    // Basic authentication is the default of the standard, and what Okta's clients are made with.
    JsonNode methods = discovery.path("token_endpoint_auth_methods_supported");
    boolean basic =
        methods.isEmpty()
            || methods.valueStream().anyMatch(it -> it.asText().equals("client_secret_basic"));
    Optional<String> authorization =
        client.secret().filter(_ -> basic).map(it -> basic(client.id(), it));
    client.secret().filter(_ -> !basic).ifPresent(it -> fields.put("client_secret", it));
    try {
      JsonNode said =
          Json.mapper()
              .readTree(
                  documents.post(
                      endpoint(client, discovery, "token_endpoint"), form(fields), authorization));
      if (!said.path("id_token").isTextual()) {
        throw denied(
            said.path("error").asText("no id_token"), said.path("error_description").asText());
      }
      return said.path("id_token").asText();
    } catch (JsonProcessingException e) {
      // Its message would quote the answer, which may hold tokens.
      throw unreachable(client, "token_endpoint: no JSON");
    } catch (IOException e) {
      throw unreachable(client, String.valueOf(e.getMessage()));
    }
  }

  private JsonNode discovery(Client client) {
    String url = client.issuer().url().replaceFirst("/$", "") + "/.well-known/openid-configuration";
    try {
      return Json.mapper()
          .readTree(documents.retrieveResource(URI.create(url).toURL()).getContent());
    } catch (IOException e) {
      throw unreachable(client, String.valueOf(e.getMessage()));
    }
  }

  private static URI endpoint(Client client, JsonNode discovery, String name) {
    try {
      URI url = new URI(discovery.path(name).asText());
      if (client.issuer().isSpelled(discovery.path("issuer").asText())
          && PrivateUrls.isPrivate(url)) {
        return url;
      }
      throw unreachable(client, "issuer %s, %s %s".formatted(discovery.path("issuer"), name, url));
    } catch (URISyntaxException e) {
      throw unreachable(client, name + ": " + e.getReason());
    }
  }

  private Client client() {
    ConsoleSettings console = configuration.console().orElseThrow();
    return console
        .signIn()
        .flatMap(
            signIn ->
                Optional.ofNullable(configuration.api().issuers().get(signIn.issuer()))
                    .map(
                        issuer ->
                            new Client(
                                issuer,
                                signIn.clientId().orElse(issuer.audience()),
                                signIn.clientSecret().map(secrets::find),
                                console.origin() + CALLBACK)))
        .orElseThrow(() -> refused(Text.of("console.no-issuer")));
  }

  private static String basic(String id, String secret) {
    String pair = WebUi.encoded(id) + ":" + WebUi.encoded(secret);
    return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
  }

  private static String form(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> field.getKey() + "=" + WebUi.encoded(field.getValue()))
        .sorted()
        .collect(Collectors.joining("&"));
  }

  private static String hash(String text) {
    return SignedTexts.encoded(
        Hashing.sha256().hashString(text, StandardCharsets.US_ASCII).asBytes());
  }

  private static RunbookException denied(String error, String description) {
    return refused(Text.of("console.denied", Bounded.line(error + " " + description, 300)));
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.UNAUTHENTICATED, why);
  }

  private static RunbookException unreachable(Client client, String why) {
    return new RunbookException(
        RunbookError.ISSUER_UNREACHABLE,
        Text.of("console.issuer-away", client.issuer().name(), Bounded.line(why, 300)));
  }
}
