package dev.tasuki.starter.run;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Streams;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent readers of a query share one listing. This is no cache: a reader gets only a
 * listing that began after it asked, so it misses nothing that a listing of its own would show.
 * Readers that arrive while a listing waits for its first rows share the next one.
 *
 * <p>Rows are read only as far as some reader goes, and are dropped once all have passed them.
 */
final class SharedListings<T> {
  private static final int ROWS_IN_A_PART = 250;

  private record Part<T>(List<T> rows, Optional<Supplier<CompletableFuture<Part<T>>>> next) {}

  private final Function<String, Iterator<T>> store;
  private final Executor background;
  private final Set<String> beginning = new HashSet<>();
  private final Map<String, CompletableFuture<Part<T>>> queued = new HashMap<>();

  /**
   * @param background does the reading, so that one reader's deadline does not fail the others
   */
  SharedListings(Function<String, Iterator<T>> store, Executor background) {
    this.store = store;
    this.background = background;
  }

  /** The stream throws what the store throws, and observes its reader's gRPC deadline. */
  synchronized Stream<T> of(String query) {
    CompletableFuture<Part<T>> first =
        queued.computeIfAbsent(query, _ -> new CompletableFuture<>());
    if (beginning.add(query)) {
      background.execute(() -> begin(query));
    }
    return Streams.stream(new Reader<>(first));
  }

  private synchronized Optional<CompletableFuture<Part<T>>> takeQueued(String query) {
    Optional<CompletableFuture<Part<T>>> readers = Optional.ofNullable(queued.remove(query));
    if (readers.isEmpty()) {
      beginning.remove(query);
    }
    return readers;
  }

  private void begin(String query) {
    for (var readers = takeQueued(query); readers.isPresent(); readers = takeQueued(query)) {
      try {
        readers.get().complete(read(store.apply(query)));
      } catch (RuntimeException | Error e) {
        failQueued(query, e);
        readers.get().completeExceptionally(e);
      }
    }
  }

  /** In an outage, these readers would otherwise wait for a second timeout. */
  private synchronized void failQueued(String query, Throwable failure) {
    Optional.ofNullable(queued.remove(query)).ifPresent(it -> it.completeExceptionally(failure));
  }

  private Part<T> read(Iterator<T> listing) {
    List<T> rows = new ArrayList<>();
    while (rows.size() < ROWS_IN_A_PART) {
      if (!listing.hasNext()) {
        return new Part<>(rows, Optional.empty());
      }
      rows.add(listing.next());
    }
    return new Part<>(
        rows,
        Optional.of(
            Suppliers.memoize(
                () -> CompletableFuture.supplyAsync(() -> read(listing), background))));
  }

  private static final class Reader<T> extends AbstractIterator<T> {
    private Iterator<T> rows = Collections.emptyIterator();
    private Optional<Supplier<CompletableFuture<Part<T>>>> next;

    Reader(CompletableFuture<Part<T>> first) {
      next = Optional.of(() -> first);
    }

    @Override
    protected @Nullable T computeNext() {
      if (!rows.hasNext() && next.isPresent()) {
        Part<T> part = await(next.get().get());
        rows = part.rows().iterator();
        next = part.next();
      }
      return rows.hasNext() ? rows.next() : endOfData();
    }
  }

  private static <V> V await(CompletableFuture<V> shared) {
    CompletableFuture<V> own = shared.copy();
    Context.CancellationListener giveUp =
        ended ->
            own.completeExceptionally(Contexts.statusFromCancelled(ended).asRuntimeException());
    Context.current().addListener(giveUp, Runnable::run);
    try {
      return own.get();
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
      throw new IllegalStateException("a listing throws no checked exceptions", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withCause(e).asRuntimeException();
    } finally {
      Context.current().removeListener(giveUp);
    }
  }
}
