package dev.tasuki.e2e;

import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/** {@code keys.history} for a tasuki.yml of a test. */
public final class HistoryLines {
  private HistoryLines() {}

  /**
   * Gives a sandbox other keys, or another time from which proofs are required.
   *
   * @param ids of keys, which are made among the sandbox's secrets; the last is the current one
   */
  public static void use(Sandbox sandbox, Instant requiredFrom, String... ids) throws IOException {
    String line = of(sandbox.folder().resolve("secrets"), requiredFrom, ids);
    sandbox.configure(
        yaml -> yaml.replaceFirst("(?m)^  history: .*\n", Matcher.quoteReplacement(line)));
  }

  /** One line below {@code keys}, with the keys in this folder. */
  public static String of(Path folder, Instant requiredFrom, String... ids) throws IOException {
    List<Map<String, String>> known = new ArrayList<>();
    for (String id : ids) {
      Path file = folder.resolve(id);
      if (!Files.exists(file)) {
        Files.setPosixFilePermissions(
            Files.writeString(file, HistoryKey.newText()),
            PosixFilePermissions.fromString("rw-------"));
      }
      known.add(Map.of("id", id, "key", "file:" + file));
    }
    return "  history: { current: %s, known: %s, required-from: \"%s\", encrypt: true }\n"
        .formatted(ids[ids.length - 1], Json.write(known), requiredFrom);
  }
}
