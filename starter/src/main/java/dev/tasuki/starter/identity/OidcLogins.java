package dev.tasuki.starter.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.TasukiConfiguration.People;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.LoginIssuer;
import dev.tasuki.protocol.api.SessionAnswer;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.starter.identity.SessionTokens.Session;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import java.text.ParseException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the member or client behind an OIDC token or a session. Thread-safe. */
public final class OidcLogins {
  private final ApiSettings api;
  private final People people;
  private final SessionTokens sessions;
  private final List<OpenIdProvider> providers;
  private final Clock clock;

  public OidcLogins(TasukiConfiguration configuration, Signer signer, Clock clock) {
    this.api = configuration.api();
    this.people = configuration.people();
    this.sessions = new SessionTokens(signer, configuration.keys().verifier());
    this.providers =
        api.issuers().values().stream().map(one -> new OpenIdProvider(one, clock)).toList();
    this.clock = clock;
  }

  /** Where users can log in. */
  public List<LoginIssuer> issuers() {
    return api.issuers().values().stream()
        .filter(ApiSettings.Issuer::knowsPeople)
        .map(one -> new LoginIssuer(one.name(), one.url(), one.audience()))
        .toList();
  }

  /** The name of the member or client; empty for what is neither a session nor a JWT. */
  Optional<String> holder(String token) {
    if (token.startsWith(SessionTokens.PREFIX)) {
      Instant now = clock.instant();
      OidcLogin login =
          sessions
              .read(token)
              .filter(session -> now.isBefore(session.expires()))
              .map(Session::login)
              .filter(one -> now.isBefore(one.at().plus(api.session())))
              .orElseThrow(
                  () ->
                      new RunbookException(
                          RunbookError.UNAUTHENTICATED, Text.of("session.expired")));
      return Optional.of(only(login, login.members(api, people)));
    }
    return verified(token)
        .map(
            found ->
                only(
                    found.login(),
                    Stream.concat(found.login().members(api, people), clients(found))));
  }

  /**
   * Exchanges a person's OIDC token for a session, which counts from when that token was issued.
   *
   * @throws RunbookException {@code NOT_ALLOWED} for any other token: no session prolongs itself
   */
  public SessionAnswer begin(String token) {
    OidcLogin login =
        verified(token)
            .orElseThrow(
                () -> new RunbookException(RunbookError.NOT_ALLOWED, Text.of("session.person")))
            .login();
    String member = only(login, login.members(api, people));
    Instant expires = login.at().plus(api.session());
    return new SessionAnswer(sessions.write(new Session(login, expires)), member, expires);
  }

  private record Verified(ApiSettings.Issuer issuer, JWTClaimsSet claims) {
    OidcLogin login() {
      boolean proven = String.valueOf(claims.getClaim("email_verified")).equals("true");
      return new OidcLogin(
          issuer.url(),
          issuer.audience(),
          claims.getSubject(),
          Optional.ofNullable(claims.getClaim("email")).filter(_ -> proven).map(Object::toString),
          claims.getIssueTime().toInstant());
    }

    boolean says(ApiSettings.Claims wanted) {
      return wanted.issuer().equals(issuer.name())
          && wanted.values().entrySet().stream()
              .allMatch(claim -> claim.getValue().equals(claims.getClaim(claim.getKey())));
    }
  }

  private Optional<Verified> verified(String token) {
    if (!token.startsWith("ey") || !token.contains(".")) {
      return Optional.empty();
    }
    try {
      SignedJWT jwt = SignedJWT.parse(token);
      JWTClaimsSet said = jwt.getJWTClaimsSet();
      OpenIdProvider provider =
          providers.stream()
              .filter(one -> one.isNamedIn(said))
              .findFirst()
              .orElseThrow(
                  () ->
                      OpenIdProvider.refused(
                          "its issuer and audience are not under api.issuers in tasuki.yml"));
      return Optional.of(new Verified(provider.issuer(), provider.verified(jwt, api.session())));
    } catch (ParseException e) {
      throw OpenIdProvider.refused("it is no signed JWT");
    }
  }

  private Stream<String> clients(Verified token) {
    return api.clients().values().stream()
        .filter(client -> client.oidc().filter(token::says).isPresent())
        .map(client -> ApiSettings.CLIENT + client.name());
  }

  private static String only(OidcLogin login, Stream<String> found) {
    List<String> names = found.toList();
    if (names.size() != 1) {
      throw OpenIdProvider.refused(
          "its subject \"%s\" fits %d members and clients in tasuki.yml, and has to fit one"
              .formatted(Bounded.line(login.subject(), 200), names.size()));
    }
    return names.getFirst();
  }
}
