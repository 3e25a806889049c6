package dev.tasuki.starter;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The journal, the payload store and the keys that all starters of one Temporal share. */
public final class StarterStores {
  private static final Map<String, String> BY_ADDRESS = new ConcurrentHashMap<>();

  private StarterStores() {}

  /** Their sections of tasuki.yml. The starter's key is in the variable {@code STARTER_KEY}. */
  public static String settings(String temporal) {
    return BY_ADDRESS.computeIfAbsent(temporal, _ -> made());
  }

  static TasukiConfiguration read(String temporal) {
    return ConfigurationReader.read(
            Path.of("tasuki.yml"), settings(temporal), new TreeMap<>(), _ -> {})
        .configuration()
        .orElseThrow();
  }

  /** The next Temporal at this address is a new one. */
  static void forget(String temporal) {
    BY_ADDRESS.remove(temporal);
  }

  private static String made() {
    try {
      Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "stores-");
      SigningKeys journal = SigningKeys.make("journal");
      return """
      evidence: { folder: "%s" }
      journal:
        folder: "%s"
        signing: { id: journal, key: "file:%s" }
        verifying: [{ id: journal, public: "%s" }]
      keys:
        signing: { id: starter-1, key: "env:STARTER_KEY" }
        verifying: [{ id: starter-1, public: "%s" }]
        history: { current: h, known: [{ id: h, key: "file:%s" }], required-from: "%s" }
      """
          .formatted(
              Files.createDirectory(folder.resolve("evidence")),
              Files.createDirectory(folder.resolve("journal")),
              secret(folder.resolve("journal.key"), journal.privateText()),
              journal.publicText(),
              StarterFixture.KEYS.publicText(),
              secret(folder.resolve("history.key"), HistoryKey.newText()),
              // Temporal's test server drops the header in which a signal has its proof.
              Instant.now().plus(Protections.INTRODUCTION));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path secret(Path file, String text) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(file, text), PosixFilePermissions.fromString("rw-------"));
  }
}
