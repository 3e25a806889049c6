package dev.tasuki.e2e;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** An OpenID provider at which Hanako confirms the device flow, after it was asked once in vain. */
final class FakeIssuer implements AutoCloseable {
  /** Making an RSA key takes seconds, so all issuers begin with this one. */
  private static final RSAKey FIRST_KEY = newKey("first");

  final AtomicInteger keyRequests = new AtomicInteger();
  private final AtomicInteger polls = new AtomicInteger();
  private volatile RSAKey key = FIRST_KEY;
  private final LoopbackHttp http =
      LoopbackHttp.start(
          0,
          request ->
              Optional.of(
                  new LoopbackHttp.Response(
                      200, "application/json", Content.of(Json.write(answer(request))))));

  static RSAKey newKey(String id) {
    try {
      return new RSAKeyGenerator(2048).keyID(id).generate();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  String url() {
    return http.url();
  }

  void rotate() {
    key = newKey("second");
  }

  /** Of Hanako, for five minutes. */
  JWTClaimsSet.Builder claims(Instant issued) {
    return new JWTClaimsSet.Builder()
        .issuer(url())
        .audience("tasuki")
        .subject("u-1")
        .claim("email", "Hanako@example.com")
        .claim("email_verified", true)
        .issueTime(Date.from(issued))
        .expirationTime(Date.from(issued.plusSeconds(300)));
  }

  String token(JWTClaimsSet.Builder claims) {
    return token(claims, key);
  }

  static String token(JWTClaimsSet.Builder claims, RSAKey key) {
    SignedJWT jwt =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
            claims.build());
    try {
      jwt.sign(new RSASSASigner(key));
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return jwt.serialize();
  }

  private Object answer(LoopbackHttp.Request request) {
    return switch (request.path()) {
      case "/.well-known/openid-configuration" ->
          Map.of(
              "issuer",
              url(),
              "jwks_uri",
              url() + "/keys",
              "device_authorization_endpoint",
              url() + "/device",
              "token_endpoint",
              url() + "/token");
      case "/keys" -> {
        keyRequests.incrementAndGet();
        yield new JWKSet(key).toJSONObject();
      }
      case "/device" ->
          Map.of(
              "device_code",
              "d-1",
              "user_code",
              "WDJB-MJHT",
              "verification_uri",
              url() + "/confirm",
              "interval",
              0,
              "expires_in",
              30);
      case "/token" ->
          polls.incrementAndGet() > 1 && request.body().text().contains("device_code=d-1")
              ? Map.of("id_token", token(claims(Instant.now())))
              : Map.of("error", "authorization_pending");
      default -> Map.of("error", "not_found");
    };
  }

  @Override
  public void close() {
    http.close();
  }
}
