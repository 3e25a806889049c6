package dev.tasuki.cli.settings;

import dev.tasuki.configuration.secret.SecretReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Names a new key in tasuki.yml. It never takes the place of the key in use, since every process
 * has to know it first.
 */
public record KeyEntries(String id, Path file, Path settingsFile) {
  /**
   * Adds it to {@code keys} or to {@code journal}. A file that only verifies, as a worker's, stays
   * so.
   */
  public EditedYaml addSigning(EditedYaml settings, String section, String publicKey) {
    EditedYaml signed =
        settings.tree().path(section).path("verifying").isEmpty()
            ? settings.putIfAbsent(List.of(section, "signing"), secret())
            : settings;
    return signed.add(List.of(section, "verifying"), Map.of("id", id, "public", publicKey));
  }

  public EditedYaml addReviewing(EditedYaml settings, String publicKey) {
    return settings.add(List.of("keys", "reviewing"), Map.of("id", id, "public", publicKey));
  }

  public EditedYaml addHistory(EditedYaml settings) {
    return settings
        .putIfAbsent(List.of("keys", "history", "current"), id)
        .add(List.of("keys", "history", "known"), secret());
  }

  private Map<String, String> secret() {
    return Map.of("id", id, "key", SecretReference.writtenIn(settingsFile, file));
  }
}
