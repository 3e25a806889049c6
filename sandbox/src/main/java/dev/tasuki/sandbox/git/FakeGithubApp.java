package dev.tasuki.sandbox.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** A GitHub App that the organisation {@code acme} has installed. Thread-safe. */
public final class FakeGithubApp {
  public static final String ID = "4711";
  public static final String INSTALLATION = "815";

  private final Supplier<KeyPair> keys = Suppliers.memoize(FakeGithubApp::newKeys);
  private final List<String> tokens = new CopyOnWriteArrayList<>();

  FakeGithubApp() {}

  /** In the form in which GitHub hands it out, PKCS #1. */
  public String privateKey() {
    byte[] wrapped = keys.get().getPrivate().getEncoded();
    // PKCS #8 puts 26 bytes in front of a key of this size.
    String key =
        Base64.getMimeEncoder(64, new byte[] {'\n'})
            .encodeToString(Arrays.copyOfRange(wrapped, 26, wrapped.length));
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted("RSA PRIVATE KEY", key);
  }

  /** The tokens of the installation that it has issued, oldest first. */
  public List<String> tokens() {
    return List.copyOf(tokens);
  }

  /** Absent unless the request is one of those that only an App itself can make. */
  Optional<Response> answer(ForgeCall call) {
    if (call.is("GET /api/v3/repos/([^/]+)/[^/]+/installation")) {
      checkLogin(call);
      ForgeCall.check(call.captured().equals("acme"), 404, "Not Found");
      return Optional.of(Response.json(200, Map.of("id", Long.valueOf(INSTALLATION))));
    }
    if (!call.is("POST /api/v3/app/installations/(\\d+)/access_tokens")) {
      return Optional.empty();
    }
    checkLogin(call);
    ForgeCall.check(call.captured().equals(INSTALLATION), 404, "Not Found");
    String token = "ghs_" + UUID.randomUUID().toString().replace("-", "");
    tokens.add(token);
    return Optional.of(
        Response.json(
            201,
            Map.of("token", token, "expires_at", Instant.now().plusSeconds(3_600).toString())));
  }

  private void checkLogin(ForgeCall call) {
    String[] parts =
        call.http().header("authorization").replaceFirst("^Bearer ", "").split("\\.", -1);
    ForgeCall.check(
        parts.length == 3
            && isSigned(parts)
            && decoded(parts[0]).path("alg").asText().equals("RS256"),
        401,
        "A JSON web token could not be decoded");
    JsonNode claims = decoded(parts[1]);
    long now = Instant.now().getEpochSecond();
    ForgeCall.check(claims.path("iss").asText().equals(ID), 404, "Integration not found");
    ForgeCall.check(
        claims.path("exp").asLong() <= now + 600,
        401,
        "'Expiration time' claim ('exp') is too far in the future");
    ForgeCall.check(
        claims.path("iat").asLong(Long.MAX_VALUE) <= now && claims.path("exp").asLong() > now,
        401,
        "Bad credentials");
  }

  private boolean isSigned(String[] parts) {
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initVerify(keys.get().getPublic());
      signature.update((parts[0] + "." + parts[1]).getBytes(UTF_8));
      return signature.verify(Base64.getUrlDecoder().decode(parts[2]));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return false;
    }
  }

  private static JsonNode decoded(String part) {
    return Json.read(new String(Base64.getUrlDecoder().decode(part), UTF_8), JsonNode.class);
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2_048);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
