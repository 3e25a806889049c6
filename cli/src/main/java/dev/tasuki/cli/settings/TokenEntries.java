package dev.tasuki.cli.settings;

import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.json.Json;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Adds a token to its owner in tasuki.yml. An owner that is new gets no rights by that. */
public record TokenEntries(String owner) {
  public EditedYaml addToMember(EditedYaml settings, String token, LocalDate until) {
    return settings.add(List.of("people", "members", owner, "tokens"), hashed(token, until));
  }

  public EditedYaml addToClient(EditedYaml settings, String token, LocalDate until) {
    return settings
        .putIfAbsent(
            List.of("api", "clients", owner),
            Map.of("runbooks", List.of(), "targets", List.of(), "modes", List.of("diagnose")))
        .add(List.of("api", "clients", owner, "tokens"), hashed(token, until));
  }

  public EditedYaml addToIntegration(EditedYaml settings, Path settingsFile, Path token) {
    String absolute = "file:" + token;
    boolean listed =
        settings
            .tree()
            .path("alerts")
            .path(owner)
            .path("tokens")
            .valueStream()
            .anyMatch(entry -> entry.asText().equals(absolute));
    String reference = listed ? absolute : SecretReference.writtenIn(settingsFile, token);
    return settings
        .putIfAbsent(
            List.of("alerts", owner), Map.of("source", "alertmanager", "targets", List.of()))
        .add(List.of("alerts", owner, "tokens"), reference);
  }

  private static Map<String, String> hashed(String token, LocalDate until) {
    return Map.of("hash", Json.digestOfText(token), "expires", until.toString());
  }
}
