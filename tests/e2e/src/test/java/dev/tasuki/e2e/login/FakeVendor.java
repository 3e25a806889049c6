package dev.tasuki.e2e.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An OpenID provider that sends the replies of a vendor's documentation, from the file of its name.
 * It knows the client {@code tasuki}. Hanako confirms each code after it was polled once.
 */
final class FakeVendor implements AutoCloseable {
  private final JsonNode replies;
  private final RSAKey key;
  private final LoopbackHttp http;
  private final AtomicInteger polls = new AtomicInteger();
  private volatile boolean withProfile;

  FakeVendor(String name) throws IOException, JOSEException {
    try (InputStream file = FakeVendor.class.getResourceAsStream(name + ".json")) {
      replies = Json.mapper().readTree(Objects.requireNonNull(file));
    }
    key = new RSAKeyGenerator(2048).keyID(name).generate();
    http = LoopbackHttp.start(0, request -> Optional.of(answer(request)));
  }

  String url() {
    return http.url();
  }

  /** Of Hanako, as a token without the scope {@code profile} has them. */
  JWTClaimsSet.Builder claims() {
    JWTClaimsSet.Builder claims = with(new JWTClaimsSet.Builder(), "claims");
    String issuer = replies.at("/claims/iss").asText();
    return claims
        .issuer(issuer.replace("URL", url()).replace("HOST", url().replace("http://", "")))
        .audience("tasuki")
        .issueTime(Date.from(Instant.now()))
        .expirationTime(Date.from(Instant.now().plusSeconds(3_600)));
  }

  String token(JWTClaimsSet.Builder claims) {
    JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build();
    SignedJWT jwt = new SignedJWT(header, claims.build());
    try {
      jwt.sign(new RSASSASigner(key));
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return jwt.serialize();
  }

  private JWTClaimsSet.Builder with(JWTClaimsSet.Builder claims, String part) {
    Json.tree(replies.path(part)).forEach(claims::claim);
    return claims;
  }

  private Response answer(LoopbackHttp.Request request) {
    return switch (request.path()) {
      case "/.well-known/openid-configuration" ->
          Response.json(
              200,
              Map.of(
                  "issuer", url(),
                  "jwks_uri", url() + "/keys",
                  "device_authorization_endpoint", url() + "/device",
                  "token_endpoint", url() + "/token"));
      case "/keys" -> Response.json(200, new JWKSet(key).toJSONObject());
      case "/device" -> device(request.form());
      case "/token" -> poll(request.form());
      default -> Response.text(404, "Not Found");
    };
  }

  private Response device(Map<String, String> form) {
    polls.set(0);
    withProfile = form.getOrDefault("scope", "").contains("profile");
    return reply("tasuki".equals(form.get("client_id")) ? "device" : "refused");
  }

  private Response poll(Map<String, String> form) {
    if (!form.entrySet().containsAll(Json.tree(replies.path("needs")).entrySet())
        || !replies.at("/device/body/device_code").asText().equals(form.get("device_code"))) {
      return reply("refused");
    }
    if (polls.getAndIncrement() == 0) {
      return reply("pending");
    }
    String token = token(withProfile ? with(claims(), "profile") : claims());
    return Response.json(
        200, Map.of("access_token", "opaque", "token_type", "Bearer", "id_token", token));
  }

  private Response reply(String name) {
    return Response.json(replies.path(name).path("status").asInt(), replies.path(name).get("body"));
  }

  @Override
  public void close() {
    http.close();
  }
}
