package dev.tasuki.starter.identity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerMetadata;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import dev.tasuki.configuration.ConsoleSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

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
      ApiSettings.Issuer issuer, String id, Optional<String> secret, URI callback) {}

  BrowserLogins(
      TasukiConfiguration configuration,
      Secrets secrets,
      OidcLogins logins,
      ConsoleSessions sessions) {
    this.configuration = configuration;
    this.secrets = secrets;
    this.logins = logins;
    this.sessions = sessions;
    this.documents = new IssuerDocuments(Outbound.of(configuration.outbound(), secrets));
  }

  /**
   * Starts a sign-in, and returns the provider URL to redirect to.
   *
   * @throws RunbookException {@code ISSUER_UNREACHABLE}
   */
  public Started start() {
    Client client = client();
    String secret = ConsoleSessions.unguessable();
    try {
      URI endpoint = documents.discovery(client.issuer()).getAuthorizationEndpointURI();
      Scope scope =
          Scope.parse(client.issuer().matchesSub() ? "openid email" : "openid email profile");
      AuthenticationRequest request =
          new AuthenticationRequest.Builder(
                  ResponseType.CODE, scope, new ClientID(client.id()), client.callback())
              .endpointURI(IssuerDocuments.secure("authorization_endpoint", endpoint))
              .state(new State(hash("state " + secret)))
              .nonce(new Nonce(hash("nonce " + secret)))
              .codeChallenge(verifier(secret), CodeChallengeMethod.S256)
              .build();
      return new Started(request.toURI().toString(), secret);
    } catch (IOException e) {
      throw unreachable(client, String.valueOf(e.getMessage()));
    }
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
    if (answer.apply("code").isBlank()) {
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
      throw OpenIdProvider.refused(Text.of("oidc.form"));
    }
  }

  private String idToken(Client client, String code, String secret) {
    try {
      JsonNode said = Json.mapper().readTree(documents.post(tokenRequest(client, code, secret)));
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

  private TokenRequest tokenRequest(Client client, String code, String secret) throws IOException {
    AuthorizationServerMetadata provider = documents.discovery(client.issuer());
    URI endpoint = IssuerDocuments.secure("token_endpoint", provider.getTokenEndpointURI());
    ClientID id = new ClientID(client.id());
    var grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), client.callback(), verifier(secret));
    if (client.secret().isEmpty()) {
      return new TokenRequest.Builder(endpoint, id, grant).build();
    }
    Secret password = new Secret(client.secret().get());
    // Basic authentication is the default of the standard, and what Okta's clients are made with.
    List<ClientAuthenticationMethod> methods = provider.getTokenEndpointAuthMethods();
    boolean basic =
        methods == null
            || methods.isEmpty()
            || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
    return new TokenRequest.Builder(
            endpoint,
            basic ? new ClientSecretBasic(id, password) : new ClientSecretPost(id, password),
            grant)
        .customParameter("client_id", client.id())
        .build();
  }

  private Client client() {
    ConsoleSettings console = configuration.console().orElseThrow();
    return console
        .signIn()
        .flatMap(signIn ->
            Optional.ofNullable(configuration.api().issuers().get(signIn.issuer()))
                .map(issuer ->
                    new Client(
                        issuer,
                        signIn.clientId().orElse(issuer.audience()),
                        signIn.clientSecret().map(secrets::find),
                        URI.create(console.origin() + CALLBACK))))
        .orElseThrow(() -> refused(Text.of("console.no-issuer")));
  }

  private static CodeVerifier verifier(String secret) {
    return new CodeVerifier(hash("verifier " + secret));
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
