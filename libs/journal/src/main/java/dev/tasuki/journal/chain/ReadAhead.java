package dev.tasuki.journal.chain;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads numbered objects in order, several at once where the store is far away. */
public final class ReadAhead {
  private ReadAhead() {}

  /** One read. */
  public interface Numbered<T> {
    T read(long number) throws IOException;
  }

  /** From first to last, both included. The stream throws {@link UncheckedIOException}. */
  public static <T> Stream<T> of(JournalStore store, long first, long last, Numbered<T> numbered) {
    Function<Long, T> read =
        number -> {
          try {
            return numbered.read(number);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    Stream<Long> numbers = LongStream.rangeClosed(first, last).boxed();
    return store.parallelReads() == 1
        ? numbers.map(read)
        : numbers.gather(Gatherers.mapConcurrent(store.parallelReads(), read));
  }

  /** Segments that have to be there. */
  public static Stream<JournalSegment> segments(JournalStore store, long first, long last) {
    return of(store, first, last, number -> JournalSegment.read(store, number));
  }
}
