package dev.tasuki.e2e.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.util.BigIntegers;

/** Signs tokens as Temporal's default claim mapper reads them, and publishes its key. */
final class TokenIssuer implements AutoCloseable {
  private final KeyPair keys;
  private final LoopbackHttp server;

  TokenIssuer() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    keys = generator.generateKeyPair();
    String modulus =
        encoded(BigIntegers.asUnsignedByteArray(((RSAPublicKey) keys.getPublic()).getModulus()));
    String published =
        Json.write(
            Map.of("keys", List.of(Map.of("kty", "RSA", "kid", "1", "e", "AQAB", "n", modulus))));
    server =
        LoopbackHttp.start(
            0,
            _ ->
                Optional.of(
                    new LoopbackHttp.Response(200, "application/json", Content.of(published))));
  }

  Optional<String> keysUrl() {
    return Optional.of(server.url() + "/keys");
  }

  /** For a role in the namespace, such as {@code write}. */
  String token(String role) throws GeneralSecurityException {
    String signed =
        part(Map.of("alg", "RS256", "kid", "1"))
            + "."
            + part(
                Map.of(
                    "sub",
                    "tasuki",
                    "exp",
                    Instant.now().getEpochSecond() + 3600,
                    "permissions",
                    List.of(SecuredServer.NAMESPACE + ":" + role)));
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(keys.getPrivate());
    signature.update(signed.getBytes(UTF_8));
    return signed + "." + encoded(signature.sign());
  }

  private static String part(Map<String, Object> fields) {
    return encoded(Json.write(fields).getBytes(UTF_8));
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public void close() {
    server.close();
  }
}
