package dev.tasuki.starter.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings.Issuer;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Set;

/**
 * Checks the tokens of one OpenID provider. Its keys are fetched from configured addresses only.
 */
final class OpenIdProvider {
  private static final Duration SKEW = Duration.ofMinutes(1);

  /** How long the last fetched keys stay valid while the provider is unreachable. */
  private static final Duration OUTAGE = Duration.ofHours(1);

  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.PS256,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384);

  private final Issuer issuer;
  private final Clock clock;
  private final IssuerDocuments http;
  private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();

  OpenIdProvider(Issuer issuer, Outbound outbound, Clock clock) {
    this.http = new IssuerDocuments(outbound);
    this.issuer = issuer;
    this.clock = clock;
    // Cached for five minutes. An unknown key is looked for at once, at most twice in 30 s.
    processor.setJWSKeySelector(
        new JWSVerificationKeySelector<>(
            ALGORITHMS,
            JWKSourceBuilder.<SecurityContext>create(firstAddress(), this::keys)
                .refreshAheadCache(false)
                .outageTolerant(OUTAGE.toMillis())
                .build()));
    processor.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), null));
    processor.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(new JWTClaimsSet.Builder().build(), Set.of()) {
          @Override
          protected Date currentTime() {
            return Date.from(clock.instant());
          }
        });
  }

  Issuer issuer() {
    return issuer;
  }

  /** The check of issuer and audience, which {@link #verified} relies on. */
  boolean isNamedIn(JWTClaimsSet claims, boolean ofWebUi) {
    List<String> audience = claims.getAudience();
    return claims.getIssuer() != null
        && issuer.isSpelled(claims.getIssuer())
        && (audience.contains(issuer.audience())
            || (ofWebUi && issuer.webUiAudience().filter(audience::contains).isPresent()));
  }

  /**
   * The claims of a token that is valid now.
   *
   * @throws RunbookException {@code UNAUTHENTICATED}, {@code ISSUER_UNREACHABLE}
   */
  JWTClaimsSet verified(SignedJWT token, Duration oldest) {
    JWTClaimsSet claims;
    try {
      claims = processor.process(token, null);
    } catch (KeySourceException e) {
      throw new RunbookException(
          RunbookError.ISSUER_UNREACHABLE,
          Text.of("oidc.keys", issuer.name(), Bounded.line(CauseText.message(e), 200)),
          e);
    } catch (BadJOSEException | JOSEException e) {
      throw refused(Bounded.line(CauseText.message(e), 200));
    }
    if (claims.getSubject() == null
        || claims.getIssueTime() == null
        || claims.getExpirationTime() == null) {
      throw refused(Text.of("oidc.claims"));
    }
    Duration age = Duration.between(claims.getIssueTime().toInstant(), clock.instant());
    if (age.compareTo(oldest) >= 0 || age.plus(SKEW).isNegative()) {
      throw refused(Text.of("oidc.age"));
    }
    return claims;
  }

  static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.UNAUTHENTICATED, Text.of("oidc.refused", why));
  }

  /** Fetches its keys past the cache; how many it has. */
  int fetchKeys() throws IOException, ParseException {
    return JWKSet.parse(keys(firstAddress()).getContent()).size();
  }

  private URL firstAddress() {
    try {
      return issuer
          .keys()
          .map(URI::create)
          .orElseGet(() -> IssuerDocuments.discoveryUrl(issuer))
          .toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException("the configuration lets only URLs through", e);
    }
  }

  private Resource keys(URL first) throws IOException {
    return http.retrieveResource(
        issuer.keys().isPresent()
            ? first
            : IssuerDocuments.secure("jwks_uri", http.discovery(issuer).getJWKSetURI()).toURL());
  }
}
