package dev.tasuki.runs.payload;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The payload store of an installation. Besides payloads it holds small files by name, through
 * which its processes tell each other things without Temporal. A name has slashes, such as {@code
 * processes/3f2a9c1b}, and is never outside text.
 */
public interface SharedStore extends PayloadStore {
  /** False for a folder that is missing: it may be a file system that is not mounted. */
  boolean present();

  /** Creates or replaces a file. A reader finds all of it or nothing. */
  void write(String name, byte[] content) throws IOException;

  /** Empty only if the store says that there is no such file. */
  Optional<byte[]> read(String name) throws IOException;

  /** The last parts of the names directly in a folder, the newest first. */
  List<String> list(String folder) throws IOException;

  /** Deletes a file if it exists. Use it only for files that no decision depends on. */
  void delete(String name) throws IOException;
}
