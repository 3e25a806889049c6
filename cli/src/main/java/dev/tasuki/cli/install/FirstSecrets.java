package dev.tasuki.cli.install;

import dev.tasuki.cli.SecretFile;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The keys and tokens of a new installation. Each is made once, and read again after that. */
record FirstSecrets(Path folder, LocalDate today) {
  private static final int TOKEN_BYTES = 32;

  /** The settings with what they lack of these keys, and with a token of the member. */
  EditedYaml addTo(EditedYaml settings, String member) throws IOException {
    SecretFile.folder(folder);
    EditedYaml all = settings;
    if (!all.has(List.of("keys"))) {
      Map<String, Object> keys = pair("starter");
      keys.put(
          "history",
          Map.of(
              "current", "history-1",
              "known",
                  List.of(
                      Map.of(
                          "id",
                          "history-1",
                          "key",
                          "file:" + made("history.key", HistoryKey::newText))),
              "required-from", Instant.EPOCH.toString()));
      all = all.putIfAbsent(List.of("keys"), keys);
    }
    if (!all.has(List.of("journal", "signing"))) {
      for (Map.Entry<String, Object> key : pair("journal").entrySet()) {
        all = all.putIfAbsent(List.of("journal", key.getKey()), key.getValue());
      }
    }
    String token = Files.readString(token(member)).strip();
    return all.add(
        List.of("people", "members", member, "tokens"),
        Map.of("hash", Json.digestOfText(token), "expires", today.plusYears(1).toString()));
  }

  /** The file with the token of a member or an integration. */
  Path token(String owner) throws IOException {
    SecretFile.folder(folder);
    return made(
        owner + ".token",
        () -> {
          byte[] random = new byte[TOKEN_BYTES];
          new SecureRandom().nextBytes(random);
          return "tsk_" + Base64.getUrlEncoder().withoutPadding().encodeToString(random) + "\n";
        });
  }

  private Map<String, Object> pair(String name) throws IOException {
    String id = name + "-1";
    Path key = folder.resolve(name + ".key");
    Path publicKey = folder.resolve(name + ".pub");
    if (!Files.exists(key)) {
      SigningKeys keys = SigningKeys.make(id);
      Files.writeString(publicKey, keys.publicText());
      var _ = made(name + ".key", keys::privateText);
    }
    return new TreeMap<>(
        Map.of(
            "signing", Map.of("id", id, "key", "file:" + key),
            "verifying", List.of(Map.of("id", id, "public", Files.readString(publicKey).strip()))));
  }

  /** It appears whole or not at all. */
  private Path made(String name, Supplier<String> content) throws IOException {
    Path file = folder.resolve(name);
    if (!Files.exists(file)) {
      SecretFile.replace(file, content.get());
    }
    return file;
  }
}
