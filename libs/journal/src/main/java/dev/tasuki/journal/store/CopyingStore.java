package dev.tasuki.journal.store;

import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** A store that keeps a copy of all that is read from it. */
public record CopyingStore(JournalStore original, JournalStore copy) implements JournalStore {
  @Override
  public boolean create(String name, byte[] content) throws IOException {
    return original.create(name, content);
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    Optional<byte[]> content = original.read(name);
    if (content.isPresent()) {
      Optional<byte[]> earlier = copy.read(name);
      if (earlier.isEmpty()) {
        copy.create(name, content.get());
      } else if (!Arrays.equals(earlier.get(), content.get())) {
        throw new RunbookException(
            RunbookError.JOURNAL_DAMAGED, Text.of("journal.copy-differs", name));
      }
    }
    return content;
  }

  /** What the copy has, the original has to have too. */
  @Override
  public long lastSegment() throws IOException {
    return Math.max(original.lastSegment(), copy.lastSegment());
  }

  @Override
  public int parallelReads() {
    return original.parallelReads();
  }
}
