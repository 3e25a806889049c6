package dev.tasuki.starter.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.api.login.LoginIssuer;
import dev.tasuki.protocol.api.login.SessionAnswer;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.starter.identity.SessionTokens.Session;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.text.ParseException;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the member or client behind an OIDC token or a session. Thread-safe. */
public final class OidcLogins {
  private final TasukiConfiguration configuration;
  private final SessionTokens sessions;
  private final McpResource mcp;
  private final Map<ApiSettings.Issuer, OpenIdProvider> providers = new HashMap<>();
  private final Outbound outbound;
  private final Clock clock;

  public OidcLogins(
      TasukiConfiguration configuration, Signer signer, Outbound outbound, Clock clock) {
    this.outbound = outbound;
    this.configuration = configuration;
    this.mcp = new McpResource(configuration);
    this.sessions = new SessionTokens(signer, configuration.keys().verifier());

    this.clock = clock;
  }

  /** The issuers through which users can log in. */
  public List<LoginIssuer> issuers(Secrets secrets) {
    return configuration.api().issuers().values().stream()
        .filter(ApiSettings.Issuer::knowsPeople)
        .map(one ->
            new LoginIssuer(
                one.name(),
                one.url(),
                one.audience(),
                one.publicClientSecret().map(secrets::find),
                Optional.of("openid email profile").filter(_ -> !one.matchesSub())))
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
              .filter(one -> now.isBefore(one.at().plus(configuration.api().session())))
              .orElseThrow(() ->
                  new RunbookException(RunbookError.UNAUTHENTICATED, Text.of("session.expired")));
      return Optional.of(only(login, login.members(configuration.api(), configuration.people())));
    }
    return verified(token, false)
        .map(found -> only(found, Stream.concat(members(found), clients(found))));
  }

  /** The agent of an access token for the MCP endpoint; empty for every other token. */
  Optional<String> agent(String token) {
    return parsed(token).filter(jwt -> mcp.isAudienceOf(said(jwt))).map(this::agent);
  }

  private String agent(SignedJWT token) {
    JWTClaimsSet said = said(token);
    Optional<String> ofMembers = mcp.audienceOfMembers(said);
    if (ofMembers.isPresent()) {
      throw refused(List.of(Text.of("agent.token.both", ofMembers.get())));
    }
    List<String> agents =
        providers().stream()
            .filter(one ->
                mcp.issuers().contains(one.issuer())
                    && one.issuer().isSpelled(String.valueOf(said.getIssuer())))
            .map(one ->
                new VerifiedToken(one.issuer(), one.verified(token, configuration.api().session())))
            .flatMap(found -> mcp.agentsOf(found).stream())
            .toList();
    if (agents.size() != 1) {
      throw refused(List.of(Text.of("agent.token.fits", agents.size())));
    }
    return agents.getFirst();
  }

  /** The member whose ID token Temporal's Web UI has passed on; empty for what is no JWT. */
  Optional<String> userOfWebUi(String token) {
    return verified(token, true).map(found -> only(found, members(found)));
  }

  /**
   * Exchanges a person's OIDC token for a session, which counts from when that token was issued.
   *
   * @throws RunbookException {@code NOT_ALLOWED} for any other token: no session prolongs itself
   */
  public SessionAnswer begin(String token) {
    VerifiedToken found =
        verified(token, false)
            .orElseThrow(
                () -> new RunbookException(RunbookError.NOT_ALLOWED, Text.of("session.person")));
    OidcLogin login = found.login();
    String member = only(found, members(found));
    Instant expires = login.at().plus(configuration.api().session());
    return new SessionAnswer(sessions.write(new Session(login, expires)), member, expires);
  }

  /** The login behind a session or an OIDC token that {@link #holder} has accepted. */
  Optional<OidcLogin> login(String token) {
    return sessions
        .read(token)
        .map(Session::login)
        .or(() -> verified(token, false).map(VerifiedToken::login));
  }

  /**
   * The claims of a token that this issuer's keys have signed; the caller checks whom it is for.
   */
  JWTClaimsSet claims(ApiSettings.Issuer issuer, SignedJWT token) {
    checkIsNotForMcp(said(token));
    return providers().stream()
        .filter(one -> one.issuer().name().equals(issuer.name()))
        .findFirst()
        .orElseThrow(() -> refused(List.of(Text.of("oidc.issuer"))))
        .verified(token, configuration.api().session());
  }

  Credential credential(VerifiedToken token) {
    OidcLogin login = token.login();
    return new Credential(
        only(token, members(token)), login.at(), Optional.of(login), Optional.empty());
  }

  private Optional<VerifiedToken> verified(String token, boolean ofWebUi) {
    return parsed(token).map(jwt -> verified(jwt, ofWebUi));
  }

  private VerifiedToken verified(SignedJWT token, boolean ofWebUi) {
    JWTClaimsSet said = said(token);
    checkIsNotForMcp(said);
    OpenIdProvider provider =
        providers().stream()
            .filter(one -> one.isNamedIn(said, ofWebUi))
            .findFirst()
            .orElseThrow(() -> ofNoIssuer(said));
    return new VerifiedToken(
        provider.issuer(), provider.verified(token, configuration.api().session()));
  }

  /**
   * Rejects a token issued for MCP, whatever its other audiences. A hosted client's token never
   * authenticates as its user.
   */
  private void checkIsNotForMcp(JWTClaimsSet said) {
    if (mcp.isAudienceOf(said)) {
      throw refused(List.of(Text.of("agent.token.elsewhere", mcp.url())));
    }
  }

  private static Optional<SignedJWT> parsed(String token) {
    if (!token.startsWith("ey") || !token.contains(".")) {
      return Optional.empty();
    }
    try {
      return Optional.of(SignedJWT.parse(token));
    } catch (ParseException e) {
      throw OpenIdProvider.refused(Text.of("oidc.form"));
    }
  }

  /** What a token claims, before anything is checked. */
  private static JWTClaimsSet said(SignedJWT token) {
    try {
      return token.getJWTClaimsSet();
    } catch (ParseException e) {
      throw OpenIdProvider.refused(Text.of("oidc.form"));
    }
  }

  private static RunbookException ofNoIssuer(JWTClaimsSet said) {
    Text has =
        Text.of(
            "oidc.has",
            Bounded.line(String.valueOf(said.getIssuer()), 200),
            Bounded.line(
                String.join(", ", said.getAudience().stream().map(String::valueOf).toList()), 200));
    return refused(List.of(Text.of("oidc.issuer"), has));
  }

  private static RunbookException refused(List<Text> reasons) {
    return new RunbookException(
        RunbookError.UNAUTHENTICATED, Text.of("oidc.refused", Text.join("; ", reasons)));
  }

  private Stream<String> members(VerifiedToken token) {
    return token.login().members(configuration.api(), configuration.people());
  }

  /**
   * The providers in the current configuration. A provider with unchanged settings keeps the keys
   * that it fetched.
   */
  private synchronized List<OpenIdProvider> providers() {
    Collection<ApiSettings.Issuer> issuers = configuration.api().issuers().values();
    providers.keySet().retainAll(issuers);
    return issuers.stream()
        .map(one -> providers.computeIfAbsent(one, _ -> new OpenIdProvider(one, outbound, clock)))
        .toList();
  }

  private Stream<String> clients(VerifiedToken token) {
    return configuration.api().clients().values().stream()
        .filter(client -> client.oidc().filter(token::says).isPresent())
        .map(client -> ApiSettings.CLIENT + client.name());
  }

  private static String only(VerifiedToken token, Stream<String> found) {
    List<String> names = found.toList();
    if (names.isEmpty() && token.issuer().knowsPeople()) {
      throw refused(token.whyNoMember());
    }
    return only(token.login(), names.stream());
  }

  private static String only(OidcLogin login, Stream<String> found) {
    List<String> names = found.toList();
    if (names.size() != 1) {
      throw OpenIdProvider.refused(
          Text.of("oidc.subject", Bounded.line(login.subject(), 200), names.size()));
    }
    return names.getFirst();
  }
}
