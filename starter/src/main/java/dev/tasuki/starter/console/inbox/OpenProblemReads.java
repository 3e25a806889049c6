package dev.tasuki.starter.console.inbox;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.TemporaryMeasures;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Loads the {@link OpenProblems} for each user. A slow part arrives in a later update instead of
 * delaying the page.
 */
@Singleton
@ConsoleOn
final class OpenProblemReads {
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final OpenFailures failures;
  private final Incidents incidents;
  private final Switching switching;
  private final Runs runs;
  private final TemporaryMeasures measures;
  private final RunViewers viewers;
  private final Cache<List<Object>, ReaderParts> readers =
      CacheBuilder.newBuilder().maximumSize(200).expireAfterAccess(Duration.ofMinutes(5)).build();

  private record ReaderParts(
      SharedRead<OpenFailures.Found> failures,
      SharedRead<List<IncidentView>> incidents,
      SharedRead<List<Pause>> pauses,
      SharedRead<List<TemporaryMeasure>> measures) {}

  OpenProblemReads(
      OpenFailures failures,
      Incidents incidents,
      Switching switching,
      Runs runs,
      TemporaryMeasures measures,
      RunViewers viewers) {
    this.failures = failures;
    this.incidents = incidents;
    this.switching = switching;
    this.runs = runs;
    this.measures = measures;
    this.viewers = viewers;
  }

  OpenProblems of(Person person, PageWords words) {
    ReaderParts parts =
        readers
            .asMap()
            .computeIfAbsent(
                List.of(person, words.language()), _ -> parts(person, words.language()));
    var broken = reading(parts.failures(), words);
    var led = reading(parts.incidents(), words);
    var paused = reading(parts.pauses(), words);
    var temporary = reading(parts.measures(), words);
    return new OpenProblems(broken.join(), led.join(), paused.join(), temporary.join());
  }

  private ReaderParts parts(Person person, Locale language) {
    return new ReaderParts(
        shared(Duration.ofSeconds(5), () -> failures.of(person, language)),
        shared(
            Duration.ofSeconds(10),
            () ->
                incidents.list(person, false).stream().filter(it -> it.phase().active()).toList()),
        shared(Duration.ofSeconds(10), () -> viewers.switches(person, switching.shown()).paused()),
        shared(
            Duration.ofSeconds(30),
            () ->
                viewers.measures(
                    person, measures.of(runs.withTemporaryMeasure(person), 1).measures())));
  }

  private static <T> SharedRead<T> shared(Duration fresh, Supplier<T> read) {
    return new SharedRead<>(
        read, fresh, fresh.plusSeconds(30), System::nanoTime, Thread::startVirtualThread);
  }

  /** A part that is still being read has neither a value nor a failure. */
  private static <T> CompletableFuture<Reading<T>> reading(SharedRead<T> part, PageWords words) {
    return part.get()
        .handle(
            (value, failure) ->
                Reading.of(
                    words,
                    () -> {
                      if (failure != null) {
                        Throwables.throwIfUnchecked(
                            Objects.requireNonNullElse(failure.getCause(), failure));
                        throw new CompletionException(failure);
                      }
                      return value;
                    }))
        .completeOnTimeout(
            new Reading<>(Optional.empty(), Optional.empty()),
            PATIENCE.toMillis(),
            TimeUnit.MILLISECONDS);
  }
}
