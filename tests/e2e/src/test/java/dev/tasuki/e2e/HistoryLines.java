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

/** {@code keys.history} for a tasuki.yml of a test. */
public final class HistoryLines {
  private HistoryLines() {}

  /**
   * One line below {@code keys}.
   *
   * @param ids of keys, which are made among the sandbox's secrets; the last is the current one
   */
  public static String of(Sandbox sandbox, Instant requiredFrom, boolean encrypt, String... ids)
      throws IOException {
    return of(sandbox.folder().resolve("secrets"), requiredFrom, encrypt, ids);
  }

  /** The same with the keys in this folder. */
  public static String of(Path folder, Instant requiredFrom, boolean encrypt, String... ids)
      throws IOException {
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
    return "  history: { current: %s, known: %s, required-from: \"%s\", encrypt: %s }\n"
        .formatted(ids[ids.length - 1], Json.write(known), requiredFrom, encrypt);
  }
}
