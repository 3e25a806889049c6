package dev.tasuki.activities.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.encoders.DecoderException;

/** Logs in as a GitHub App, and keeps a token for each account that has installed it. */
final class GithubApp {
  /** A token lasts an hour. A new one also has the permissions that were granted meanwhile. */
  private static final Duration KEPT = Duration.ofMinutes(10);

  private final SystemClient client;
  private final InstantSource clock;
  private final Map<String, Token> tokens = new ConcurrentHashMap<>();

  private record Token(String value, Instant issued) {}

  GithubApp(SystemClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /** The token of the installation that has a repository, such as {@code acme/shop}. */
  String token(String repository) {
    String owner = repository.substring(0, repository.indexOf('/'));
    Instant now = clock.instant();
    Token kept = tokens.get(owner);
    if (kept != null && now.isBefore(kept.issued().plus(KEPT))) {
      return kept.value();
    }
    String login = "Bearer " + jwt(now);
    String installation =
        client.system().setting("installation-id").orElseGet(() -> installation(repository, login));
    String token =
        client
            .request("POST", "/app/installations/{}/access_tokens", installation)
            .header("Authorization", login)
            .read()
            .text("/token");
    client.keepSecret("token of " + owner, token);
    tokens.put(owner, new Token(token, now));
    return token;
  }

  private String installation(String repository, String login) {
    return client
        .request("GET", "/repos/" + repository + "/installation")
        .header("Authorization", login)
        .find()
        .orElseThrow(() ->
            HttpFailures.refused(
                RunbookError.TARGET_DENIED,
                Text.of("github-app.not-installed", client.name(), repository)))
        .id("/id");
  }

  /** GitHub takes one that lasts ten minutes at most, and its clock may differ from ours. */
  private String jwt(Instant now) {
    String id = client.system().required("app-id");
    Map<String, Object> claims =
        Map.of(
            "iss",
            id.matches("[0-9]+") ? Long.valueOf(id) : id,
            "iat",
            now.getEpochSecond() - 60,
            "exp",
            now.getEpochSecond() + 480);
    String content =
        encoded(Json.write(Map.of("alg", "RS256", "typ", "JWT")).getBytes(UTF_8))
            + "."
            + encoded(Json.write(claims).getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key());
      signature.update(content.getBytes(UTF_8));
      return content + "." + encoded(signature.sign());
    } catch (GeneralSecurityException | IOException | DecoderException e) {
      // The cause may quote the key.
      throw new RunbookException(
          RunbookError.SECRET_UNRESOLVED, Text.of("github-app.key", client.name()));
    }
  }

  /** In a variable, the line ends of a key are often written as escapes. */
  private PrivateKey key() throws IOException {
    String pem = client.secret("private-key").replace("\\n", "\n").replace("\uFEFF", "").strip();
    try (PEMParser parser = new PEMParser(new StringReader(pem))) {
      PrivateKeyInfo key =
          switch (parser.readObject()) {
            case PEMKeyPair pair -> pair.getPrivateKeyInfo();
            case PrivateKeyInfo info -> info;
            case null, default -> throw new IOException("not a private key");
          };
      return new JcaPEMKeyConverter().getPrivateKey(key);
    }
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
