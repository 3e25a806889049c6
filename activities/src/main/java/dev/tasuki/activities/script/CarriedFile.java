package dev.tasuki.activities.script;

import dev.tasuki.values.type.FileReference;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A file that a script gets.
 *
 * @param reference has the SHA-256 of the content, with which the place compares its copy
 * @param parts the content in order. Each part is read only when it is sent, so that one at a time
 *     is in memory
 * @param key with which a place may keep the file encrypted for later scripts
 */
public record CarriedFile(FileReference reference, Iterable<byte[]> parts, Optional<String> key) {
  public CarriedFile(FileReference reference, Iterable<byte[]> parts) {
    this(reference, parts, Optional.empty());
  }

  /** A file in one part. */
  public CarriedFile(FileReference reference, Supplier<byte[]> content) {
    this(reference, () -> Stream.of(content).map(Supplier::get).iterator());
  }

  @Override
  public String toString() {
    return reference.name();
  }
}
