package dev.tasuki.activities.hosting;

import dev.tasuki.values.problem.CauseText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A read in the background. Nobody depends on its answer, or waits for it beyond its deadline. */
final class Lookup<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Lookup.class);

  private final String subject;
  private final long deadline;
  private final CompletableFuture<Optional<T>> answer;

  /** Starts the read. All who wait for it share the one deadline. */
  Lookup(String subject, Duration patience, Supplier<T> read) {
    this.subject = subject;
    this.deadline = System.nanoTime() + patience.toNanos();
    this.answer =
        CompletableFuture.supplyAsync(
                () -> Optional.of(read.get()),
                task -> Thread.ofPlatform().daemon().name("hosting-lookup").start(task))
            .exceptionally(this::unknown);
  }

  boolean isDone() {
    return answer.isDone();
  }

  /** Empty if the read has failed or is late. */
  Optional<T> await() {
    try {
      return answer.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      LOG.debug("Whether Tasuki runs in {} is not known yet", subject);
      return Optional.empty();
    } catch (ExecutionException e) {
      return unknown(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private Optional<T> unknown(Throwable cause) {
    LOG.info("Whether Tasuki runs in {} could not be read: {}", subject, CauseText.of(cause));
    return Optional.empty();
  }
}
