package dev.tasuki.starter.alert;

import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What came and what became of it. Each starter writes its own list to a file in the payload store,
 * and reads all of them. So the list outlives a starter, and tells also of times when Temporal was
 * away. Nothing is decided by it. Thread-safe.
 */
public final class RecentAlerts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RecentAlerts.class);
  static final int MOST = 2_000;
  private static final int MOST_FILES = 20;
  private static final String FOLDER = "alerts";
  private static final Duration KEPT = Duration.ofDays(7);

  private final SequencedMap<AlertEntry.Case, AlertEntry> entries = new LinkedHashMap<>();
  private final String file = UUID.randomUUID() + ".json";
  private final AtomicBoolean changed = new AtomicBoolean();
  private final ScheduledExecutorService writer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final Optional<SharedStore> store;
  private final Clock clock;

  /**
   * @param store without one, only this starter's alerts since its start are known
   */
  RecentAlerts(Optional<SharedStore> store, Clock clock) {
    this.store = store;
    this.clock = clock;
  }

  void begin() {
    var _ =
        writer.scheduleWithFixedDelay(() -> store.ifPresent(this::write), 3, 3, TimeUnit.SECONDS);
  }

  synchronized void add(AlertEntry.Case what, int count, String message) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    entries.putLast(
        what,
        entries.merge(
            what,
            new AlertEntry(what, count, now, now, Bounded.line(message, 500)),
            AlertEntry::plus));
    if (entries.size() > MOST) {
      entries.pollFirstEntry();
    }
    changed.set(true);
  }

  private synchronized Map<AlertEntry.Case, AlertEntry> own() {
    return new HashMap<>(entries);
  }

  /** Of the last seven days, the newest first. */
  public Stream<AlertEntry> list() {
    Map<AlertEntry.Case, AlertEntry> all = own();
    store.stream()
        .flatMap(this::ofOthers)
        .forEach(entry -> all.merge(entry.what(), entry, AlertEntry::plus));
    Instant oldest = clock.instant().minus(KEPT);
    return all.values().stream()
        .filter(entry -> entry.last().isAfter(oldest))
        .sorted(Comparator.comparing(AlertEntry::last).reversed());
  }

  /** The files of other starters, the newest first. */
  private Stream<String> others(SharedStore in) throws IOException {
    return in.list(FOLDER).stream()
        .filter(name -> name.matches("[-\\w]+[.]json") && !name.equals(file))
        .map(name -> FOLDER + "/" + name);
  }

  private Stream<AlertEntry> ofOthers(SharedStore in) {
    try {
      return others(in).limit(MOST_FILES).flatMap(other -> read(in, other));
    } catch (IOException e) {
      LOG.warn("the alerts of other starters are not listed: {}", CauseText.ofFile(e));
      return Stream.empty();
    }
  }

  private static Stream<AlertEntry> read(SharedStore in, String other) {
    try {
      Optional<byte[]> content = in.read(other);
      return content.isEmpty()
          ? Stream.empty()
          : Json.mapper()
              .readerForListOf(AlertEntry.class)
              .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
              .<List<AlertEntry>>readValue(content.get())
              .stream();
    } catch (IOException e) {
      LOG.warn("the alerts in {} are not listed: {}", other, CauseText.ofFile(e));
      return Stream.empty();
    }
  }

  /** A payload store that is not mounted must stay missing; health reports it. */
  private void write(SharedStore in) {
    if (!in.present() || !changed.getAndSet(false)) {
      return;
    }
    try {
      in.write(FOLDER + "/" + file, Json.write(own().values()).getBytes(StandardCharsets.UTF_8));
      for (String old : others(in).skip(MOST_FILES).toList()) {
        in.delete(old);
      }
    } catch (IOException e) {
      LOG.warn("other starters cannot list this one's latest alerts: {}", e.toString());
    }
  }

  @Override
  public void close() {
    writer.close();
    store.ifPresent(this::write);
  }
}
