package dev.tasuki.workflows.namespace.connection;

import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.ValueSource;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that is built from files, and rebuilt when they change. A certificate and its key are
 * rarely replaced at the same instant, so while the files are unusable the last good value is used
 * until it expires. Thread-safe.
 */
final class Reloaded<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Reloaded.class);
  private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

  /** A value, and the moment from which it is useless. */
  record Made<T>(T value, Instant expires) {}

  private final List<ValueSource> sources;
  private final Secrets secrets;
  private final InstantSource clock;
  private final Function<Function<ValueSource, String>, Made<T>> make;

  private Instant readAt = Instant.EPOCH;
  private Map<ValueSource, String> madeOf = Map.of();
  private Optional<Made<T>> good = Optional.empty();
  private Optional<RunbookException> problem = Optional.empty();

  /**
   * Reads nothing yet.
   *
   * @param make is given the content of each source; it throws {@link RunbookException} for what is
   *     unusable or has expired
   */
  Reloaded(
      List<ValueSource> sources,
      Secrets secrets,
      InstantSource clock,
      Function<Function<ValueSource, String>, Made<T>> make) {
    this.sources = List.copyOf(sources);
    this.secrets = secrets;
    this.clock = clock;
    this.make = make;
  }

  /** Throws {@link RunbookException} if there is no usable value. */
  synchronized T current() {
    Instant now = clock.instant();
    boolean expired = good.filter(made -> !now.isBefore(made.expires())).isPresent();
    if (expired) {
      good = Optional.empty();
    }
    if (expired || Duration.between(readAt, now).abs().compareTo(BETWEEN_READS) >= 0) {
      readAt = now;
      read();
    }
    return good.orElseThrow(problem::orElseThrow).value();
  }

  private void read() {
    try {
      Map<ValueSource, String> contents = new HashMap<>();
      sources.forEach(source -> contents.put(source, source.read(secrets)));
      if (good.isEmpty() || !contents.equals(madeOf)) {
        good = Optional.of(make.apply(source -> Objects.requireNonNull(contents.get(source))));
        if (!madeOf.isEmpty()) {
          LOG.info(
              "Reloaded for the connection to Temporal: {}",
              sources.stream().map(ValueSource::where).toList());
        }
        madeOf = contents;
      }
      problem = Optional.empty();
    } catch (RunbookException e) {
      if (good.isPresent() && problem.filter(known -> known.text().equals(e.text())).isEmpty()) {
        LOG.warn("The connection to Temporal keeps its earlier credentials: {}", e.getMessage());
      }
      problem = Optional.of(e);
    }
  }
}
