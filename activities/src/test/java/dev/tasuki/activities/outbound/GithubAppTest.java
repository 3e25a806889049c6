package dev.tasuki.activities.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.json.Json;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class GithubAppTest {
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private Instant now = Instant.now();

  @AutoClose
  private final LoopbackServer server =
      new LoopbackServer(
          exchange -> {
            asked.add(exchange.getRequestURI().getPath());
            String answer = Json.write(Map.of("token", "planted-token-" + asked.size()));
            LoopbackServer.answer(exchange, 201, "application/json", answer);
          },
          Thread::startVirtualThread);

  @Test
  void theTokenOfAGivenInstallationIsKeptRenewedAndMasked() throws Exception {
    SystemClient client = client();
    GithubApp app = new GithubApp(client, () -> now);

    assertThat(app.token("acme/shop")).isEqualTo("planted-token-1");
    now = now.plusSeconds(9 * 60);
    assertThat(app.token("acme/deploy")).isEqualTo("planted-token-1");
    now = now.plusSeconds(2 * 60);
    assertThat(app.token("acme/shop")).isEqualTo("planted-token-2");
    assertThat(asked).containsOnly("/app/installations/7/access_tokens");
    assertThat(client.withoutSecrets("It is planted-token-2")).isEqualTo("It is [secret]");
  }

  /** Its key is in the form of PKCS #8, to which some secret stores convert it. */
  private SystemClient client() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2_048);
    String key =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----"
            .formatted(
                "PRIVATE KEY",
                Base64.getMimeEncoder()
                    .encodeToString(generator.generateKeyPair().getPrivate().getEncoded()));
    NamedSystem system =
        new NamedSystem(
            "git",
            SystemKind.GITHUB,
            List.of(),
            new TreeMap<>(Map.of("url", server.url(), "app-id", "Iv23abc", "installation-id", "7")),
            new TreeMap<>(Map.of("private-key", new SecretReference("env:KEY"))),
            List.of());
    return new SystemClient(
        system, new AddressGuard(true, Outbound.UNSET), _ -> key, Duration.ofMinutes(1));
  }
}
