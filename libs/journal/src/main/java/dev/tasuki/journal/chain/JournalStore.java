package dev.tasuki.journal.chain;

import java.io.IOException;
import java.util.Optional;

/** Keeps named objects, each written once. Safe for several threads and processes. */
public interface JournalStore extends AutoCloseable {
  /**
   * Stores an object whole and durably, unless its name is taken. Of several who try at once, one
   * succeeds.
   *
   * @throws IOException also where it was stored and the answer got lost
   */
  boolean create(String name, byte[] content) throws IOException;

  /** Empty if the store is there and has no such object. */
  Optional<byte[]> read(String name) throws IOException;

  /** The highest number of a segment, also behind a gap; 0 if there is none. */
  long lastSegment() throws IOException;

  /** How many reads are worth making at once. */
  default int parallelReads() {
    return 1;
  }

  @Override
  default void close() {}
}
