package dev.tasuki.cli.install;

import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.KeyEntries;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.SigningKeys;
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
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The keys and tokens of a new installation. Each is made once, and read again after that. */
public record FirstSecrets(Path settingsFile, LocalDate today) {
  private static final int TOKEN_BYTES = 32;

  public static FirstSecrets beside(Path settings, Terminal terminal) {
    return new FirstSecrets(
        settings, LocalDate.ofInstant(terminal.clock().instant(), ZoneOffset.UTC));
  }

  Path folder() {
    return settingsFile.resolveSibling("secrets");
  }

  /** The edit that adds what settings lack of these keys, and a token of the member. */
  public UnaryOperator<EditedYaml> entries(String member) throws IOException {
    String token = Files.readString(token(member)).strip();
    String starter = publicKey("starter");
    String journal = publicKey("journal");
    var _ = made("history.key", HistoryKey::newText);
    return settings -> {
      EditedYaml all = settings;
      if (!all.has(List.of("keys"))) {
        // Other users of the machine can reach the embedded Temporal.
        all =
            key("history")
                .addHistory(key("starter").addSigning(all, "keys", starter))
                .putIfAbsent(List.of("keys", "history", "required-from"), Instant.EPOCH.toString())
                .putIfAbsent(List.of("keys", "history", "encrypt"), true);
      }
      if (!all.has(List.of("journal", "signing"))) {
        all = key("journal").addSigning(all, "journal", journal);
      }
      return all.add(
          List.of("people", "members", member, "tokens"),
          Map.of("hash", Json.digestOfText(token), "expires", today.plusYears(1).toString()));
    };
  }

  private KeyEntries key(String name) {
    return new KeyEntries(name + "-1", folder().resolve(name + ".key"), settingsFile);
  }

  /** The file with the token of a member or an integration. */
  public Path token(String owner) throws IOException {
    SecretFile.folder(folder());
    return made(
        owner + ".token",
        () -> {
          byte[] random = new byte[TOKEN_BYTES];
          new SecureRandom().nextBytes(random);
          return "tsk_" + Base64.getUrlEncoder().withoutPadding().encodeToString(random) + "\n";
        });
  }

  private String publicKey(String name) throws IOException {
    String id = name + "-1";
    Path key = folder().resolve(name + ".key");
    Path publicKey = folder().resolve(name + ".pub");
    if (!Files.exists(key)) {
      SigningKeys keys = SigningKeys.make(id);
      Files.writeString(publicKey, keys.publicText());
      var _ = made(name + ".key", keys::privateText);
    }
    return Files.readString(publicKey).strip();
  }

  /** It appears whole or not at all. */
  private Path made(String name, Supplier<String> content) throws IOException {
    Path file = folder().resolve(name);
    if (!Files.exists(file)) {
      SecretFile.replace(file, content.get());
    }
    return file;
  }
}
