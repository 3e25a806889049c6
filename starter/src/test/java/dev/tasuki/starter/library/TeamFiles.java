package dev.tasuki.starter.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** The runbooks and settings of the tests of sources. */
final class TeamFiles {
  private static final SigningKeys STARTER = SigningKeys.make("starter-1");
  static final SigningKeys REVIEWER = SigningKeys.make("reviewer-1");
  static final Secrets SECRETS =
      Secrets.of(Map.of("KEY", STARTER.privateText(), "READ", GitServer.TOKEN, "WRONG", "expired"));

  static final String SCRIPTED =
      """
      runbook: scripted
      title: Look at a host
      category: node
      owner: "@sre"
      target: none
      steps:
        - { id: look, action: script.read, with: { runner: hosts, host: a.internal, file: bin/look.sh } }
      """;

  private TeamFiles() {}

  static String runbook(String id, String title) {
    return """
    runbook: %s
    title: %s
    category: node
    owner: "@sre"
    target: none
    steps:
      - finish: { outcome: done, message: Done. }
    """
        .formatted(id, title);
  }

  /** Writes tasuki.yml with these lines and all that a starter needs besides. */
  static TasukiConfiguration configuration(Path folder, String lines) throws IOException {
    return configuration(folder, lines, text -> text);
  }

  static TasukiConfiguration configuration(Path folder, String lines, UnaryOperator<String> edit)
      throws IOException {
    String reviewing =
        lines.contains("bundle:")
            ? ", reviewing: [{ id: reviewer-1, public: \"%s\" }]".formatted(REVIEWER.publicText())
            : "";
    String usual =
        """
        shipped: []
        evidence: { folder: store }
        keys: { signing: { id: starter-1, key: "env:KEY" }, verifying: [{ id: starter-1, public: "%s" }]%s }
        runners:
          hosts:
            ssh: { hosts: [a.internal], known-hosts: known_hosts }
            identities: { look: { user: look, key: "env:SSH", reads: true } }
            runbooks: [scripted]
            trust-runbook-authors: true
        """
            .formatted(STARTER.publicText(), reviewing);
    Loaded loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), edit.apply(usual + lines)),
            new TreeMap<>());
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  static String title(Runbooks runbooks, String id) {
    return runbooks.get(id).definition().title();
  }

  static void await(BooleanSupplier condition) {
    long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(end - System.nanoTime()).as("the time that is left").isPositive();
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
