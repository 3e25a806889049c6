package dev.tasuki.journal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * A file of the spool: this as one line, and its signature as the next.
 *
 * @param name of the file. It gives the order, so it is signed too
 * @param queued the entry cannot have been stored before this time
 * @param json the entry, exactly as it will be stored
 * @param files the attached texts that it names and that the store lacks, by digest
 */
record SpooledEntry(
    String name, Instant queued, String id, String tag, String json, Map<String, String> files) {
  private static final String SIGNED_AS = "tasuki/spool/1\n";

  byte[] signedBy(LineKey key) {
    String line = Json.write(this);
    return (line + "\n" + key.sign(SIGNED_AS + line) + "\n").getBytes(UTF_8);
  }

  /** Empty unless one of these keys signed it under this name. Nothing unsigned is parsed. */
  static Optional<SpooledEntry> read(String name, byte[] bytes, Collection<String> keys) {
    String[] lines = new String(bytes, UTF_8).split("\n", 3);
    if (lines.length < 3
        || keys.stream().noneMatch(key -> LineKey.fits(key, SIGNED_AS + lines[0], lines[1]))) {
      return Optional.empty();
    }
    return Optional.of(Json.read(lines[0], SpooledEntry.class))
        .filter(entry -> entry.name.equals(name));
  }
}
