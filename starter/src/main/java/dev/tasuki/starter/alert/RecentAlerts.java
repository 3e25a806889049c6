package dev.tasuki.starter.alert;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records recent alerts, their outcomes and which have resolved. The lists survive restarts and
 * cover Temporal outages. They do not decide which runs start. Thread-safe.
 */
public final class RecentAlerts implements AutoCloseable {
  static final int MOST = 2_000;
  private static final Duration KEPT = Duration.ofDays(7);

  /** The last end of the alert whose identity has this digest. */
  private record AlertEnd(String digest, Instant at) {
    AlertEnd {
      Objects.requireNonNull(digest);
      Objects.requireNonNull(at);
    }
  }

  private final SequencedMap<AlertEntry.Case, AlertEntry> entries = new LinkedHashMap<>();
  private final SequencedMap<String, AlertEnd> ends = new LinkedHashMap<>();
  private final StarterFiles<AlertEntry> entryFiles;
  private final StarterFiles<AlertEnd> endFiles;
  private final Clock clock;

  /**
   * @param store without one, only this starter's alerts since its start are known
   */
  RecentAlerts(Optional<SharedStore> store, Clock clock) {
    this.entryFiles = new StarterFiles<>(store, "alerts", AlertEntry.class, () -> own().values());
    this.endFiles = new StarterFiles<>(store, "resolved-alerts", AlertEnd.class, this::ownEnds);
    this.clock = clock;
  }

  void begin() {
    entryFiles.begin();
    endFiles.begin();
  }

  synchronized void add(AlertEntry.Case what, int count, Text message) {
    Instant now = now();
    entries.putLast(
        what,
        entries.merge(
            what,
            new AlertEntry(what, count, now, now, Bounded.line(message, 500)),
            AlertEntry::plus));
    if (entries.size() > MOST) {
      entries.pollFirstEntry();
    }
    entryFiles.changed();
  }

  synchronized void resolved(String identity) {
    String digest = Json.digestOfText(identity);
    ends.putLast(digest, new AlertEnd(digest, now()));
    if (ends.size() > MOST) {
      ends.pollFirstEntry();
    }
    endFiles.changed();
  }

  /** Of the last seven days, the newest first. */
  public Stream<AlertEntry> list() {
    Map<AlertEntry.Case, AlertEntry> all = own();
    entryFiles.ofOthers().forEach(entry -> all.merge(entry.what(), entry, AlertEntry::plus));
    Instant oldest = clock.instant().minus(KEPT);
    return all.values().stream()
        .filter(entry -> entry.last().isAfter(oldest))
        .sorted(Comparator.comparing(AlertEntry::last).reversed());
  }

  /** When each alert was last reported as resolved, by the digest of its identity. */
  public Map<String, Instant> resolved() {
    return Stream.concat(ownEnds().stream(), endFiles.ofOthers())
        .collect(
            Collectors.toMap(
                AlertEnd::digest, AlertEnd::at, BinaryOperator.maxBy(Comparator.naturalOrder())));
  }

  private synchronized Map<AlertEntry.Case, AlertEntry> own() {
    return new HashMap<>(entries);
  }

  private synchronized List<AlertEnd> ownEnds() {
    return List.copyOf(ends.values());
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public void close() {
    entryFiles.close();
    endFiles.close();
  }
}
