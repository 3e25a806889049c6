package dev.tasuki.cli.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.InstallationKeys;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The keys and tokens of a new installation. Each is made once, and read again after that. */
public record FirstSecrets(Path settingsFile, Instant now) {
  private static final int TOKEN_BYTES = 32;

  public static FirstSecrets beside(Path settings, Terminal terminal) {
    return new FirstSecrets(settings, terminal.clock().instant());
  }

  Path folder() {
    return settingsFile.resolveSibling("secrets");
  }

  /** The edit that adds what these settings lack of keys and stores, and a token of the member. */
  public UnaryOperator<EditedYaml> entries(String settings, String member) throws IOException {
    String token = Files.readString(token(member)).strip();
    ObjectNode written = new EditedYaml(settings).tree();
    InstallationKeys keys = InstallationKeys.beside(settingsFile);
    keys.complete(written, now);
    if (written.path("evidence").isEmpty()) {
      keys.put(List.of("evidence", "folder"), "data/evidence");
    }
    if (written.path("journal").isEmpty()) {
      keys.put(List.of("journal", "folder"), "data/journal");
    }
    LocalDate expires = LocalDate.ofInstant(now, ZoneOffset.UTC).plusYears(1);
    return text ->
        keys.addTo(text)
            .add(
                List.of("people", "members", member, "tokens"),
                Map.of("hash", Json.digestOfText(token), "expires", expires.toString()));
  }

  /** The file with the token of a member or an integration. */
  public Path token(String owner) throws IOException {
    return SecretFile.once(
        folder().resolve(owner + ".token"),
        () -> {
          byte[] random = new byte[TOKEN_BYTES];
          new SecureRandom().nextBytes(random);
          return "tsk_" + Base64.getUrlEncoder().withoutPadding().encodeToString(random) + "\n";
        });
  }
}
