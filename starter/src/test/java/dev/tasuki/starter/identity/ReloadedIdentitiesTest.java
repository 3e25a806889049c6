package dev.tasuki.starter.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.ConfigurationWatch;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReloadedIdentitiesTest {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final String ISSUER = "https://login.example.com";

  /** Each line that ends in "stolen" is removed. */
  private static final String FILE =
      """
      keys: { verifying: [{ id: starter-1, public: "%s" }] }
      people:
        members:
          aiko: {}
          ben: { slack-user: U0BEN, tokens: [{ hash: "%s", expires: 2199-01-01 }] } # stolen
      api:
        issuers:
          login:
            url: %s
            audience: tasuki
            subjects:
              aiko: subject-of-aiko
              ben: subject-of-ben # stolen
      """
          .formatted(KEYS.publicText(), Json.digestOfText("token-of-ben"), ISSUER);

  private static String session(String subject) {
    Instant now = Instant.now();
    OidcLogin login =
        new OidcLogin(ISSUER, "tasuki", subject, Optional.empty(), now, new TreeMap<>());
    return new SessionTokens(KEYS.signer(), KEYS.verifier())
        .write(new SessionTokens.Session(login, now.plusSeconds(3_600)));
  }

  @Test
  void theTokenSessionAndSlackUserOfARemovedMemberEndWithTheReload(@TempDir Path folder)
      throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), FILE);
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    Clock clock = Clock.systemUTC();
    Identities identities =
        new Identities(
            configuration,
            new OidcLogins(configuration, KEYS.signer(), Outbound.UNSET, clock),
            clock);
    List<String> stolen = List.of("token-of-ben", session("subject-of-ben"));
    assertThat(stolen).map(token -> identities.byToken(token).name()).containsOnly("ben");
    assertThat(identities.bySlackUser("U0BEN")).isPresent();

    Files.writeString(file, FILE.replaceAll(".*stolen\n", ""));
    new ConfigurationWatch(file, new TreeMap<>(), configuration.live(), clock).look();

    for (String token : stolen) {
      assertThatThrownBy(() -> identities.byToken(token))
          .isInstanceOfSatisfying(
              RunbookException.class,
              e -> assertThat(e.error()).isEqualTo(RunbookError.UNAUTHENTICATED));
    }
    assertThat(identities.bySlackUser("U0BEN")).isEmpty();
    assertThat(identities.byToken(session("subject-of-aiko")).name()).isEqualTo("aiko");
  }
}
