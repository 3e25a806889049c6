package dev.tasuki.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * An OpenID provider at which Hanako is signed in. It has one confidential client, which must use
 * PKCE (RFC 7636), and takes each code once.
 */
final class CodeFlowProvider implements AutoCloseable {
  static final String CLIENT = "console";
  static final String SECRET = "secret-of+the&client";

  /** Changes the claims of the next ID tokens. */
  volatile UnaryOperator<JWTClaimsSet.Builder> claims = UnaryOperator.identity();

  volatile boolean down;

  private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();
  private final RSAKey key;
  private final LoopbackHttp http;

  CodeFlowProvider() throws JOSEException {
    key = new RSAKeyGenerator(2048).keyID("first").generate();
    http =
        LoopbackHttp.start(
            0, request -> Optional.of(down ? Response.text(503, "down") : answer(request)));
  }

  String url() {
    return http.url();
  }

  private Response answer(Request request) {
    return switch (request.path()) {
      case "/.well-known/openid-configuration" ->
          Response.json(
              200,
              Map.of(
                  "issuer",
                  url(),
                  // Malformed, and of no concern to a sign-in.
                  "service_documentation",
                  "see the wiki",
                  "jwks_uri",
                  url() + "/keys",
                  "authorization_endpoint",
                  url() + "/authorize",
                  "token_endpoint",
                  url() + "/token"));
      case "/keys" -> Response.json(200, new JWKSet(key).toJSONObject());
      case "/authorize" -> authorize(request.parameters());
      case "/token" -> exchange(request);
      default -> Response.text(404, "Not Found");
    };
  }

  private Response authorize(Map<String, String> asked) {
    Map<String, String> needed =
        Map.of("response_type", "code", "client_id", CLIENT, "code_challenge_method", "S256");
    if (!asked.entrySet().containsAll(needed.entrySet())
        || !asked.getOrDefault("scope", "").contains("openid")) {
      return Response.text(400, "invalid_request");
    }
    String code = UUID.randomUUID().toString();
    codes.put(code, asked);
    return Response.text(302, "")
        .with(
            "Location",
            asked.get("redirect_uri") + "?code=" + code + "&state=" + asked.get("state"));
  }

  private Response exchange(Request request) {
    String login = CLIENT + ":secret-of%2Bthe%26client";
    if (!request
        .header("authorization")
        .equals("Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))) {
      return Response.json(401, Map.of("error", "invalid_client"));
    }
    Map<String, String> form = request.form();
    Map<String, String> asked = codes.remove(form.getOrDefault("code", ""));
    String verifier = form.getOrDefault("code_verifier", "");
    String challenge =
        Base64URL.encode(Hashing.sha256().hashString(verifier, UTF_8).asBytes()).toString();
    if (asked == null
        || !verifier.matches("[\\w.~-]{43,128}")
        || !challenge.equals(asked.get("code_challenge"))
        || !form.getOrDefault("redirect_uri", "").equals(asked.get("redirect_uri"))) {
      return Response.json(400, Map.of("error", "invalid_grant"));
    }
    return Response.json(200, Map.of("id_token", token(asked.getOrDefault("nonce", ""))));
  }

  private String token(String nonce) {
    JWTClaimsSet.Builder usual =
        new JWTClaimsSet.Builder()
            .issuer(url())
            .audience(CLIENT)
            .subject("u-1")
            .claim("nonce", nonce)
            .claim("email", "hanako@example.com")
            .claim("email_verified", true)
            .issueTime(Date.from(Instant.now()))
            .expirationTime(Date.from(Instant.now().plusSeconds(300)));
    SignedJWT jwt =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
            claims.apply(usual).build());
    try {
      jwt.sign(new RSASSASigner(key));
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return jwt.serialize();
  }

  @Override
  public void close() {
    http.close();
  }
}
