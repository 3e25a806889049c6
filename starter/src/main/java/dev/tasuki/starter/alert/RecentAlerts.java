package dev.tasuki.starter.alert;

import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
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
 * What came and what became of it. Each starter writes its own list to a file in a shared folder,
 * and reads all of them. So the list outlives a starter, and tells also of times when Temporal was
 * away. Nothing is decided by it. Thread-safe.
 */
public final class RecentAlerts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RecentAlerts.class);
  static final int MOST = 2_000;
  private static final int MOST_FILES = 20;
  private static final int FILE_BYTES = 8 * 1024 * 1024;
  private static final Duration KEPT = Duration.ofDays(7);

  private final SequencedMap<AlertEntry.Case, AlertEntry> entries = new LinkedHashMap<>();
  private final String file = UUID.randomUUID() + ".json";
  private final AtomicBoolean changed = new AtomicBoolean();
  private final ScheduledExecutorService writer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final Optional<Path> folder;
  private final Clock clock;

  /**
   * @param folder without one, only this starter's alerts since its start are known
   */
  RecentAlerts(Optional<Path> folder, Clock clock) {
    this.folder = folder;
    this.clock = clock;
  }

  void begin() {
    var _ =
        writer.scheduleWithFixedDelay(() -> folder.ifPresent(this::write), 3, 3, TimeUnit.SECONDS);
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
    folder.stream()
        .flatMap(this::others)
        .limit(MOST_FILES)
        .flatMap(RecentAlerts::read)
        .forEach(entry -> all.merge(entry.what(), entry, AlertEntry::plus));
    Instant oldest = clock.instant().minus(KEPT);
    return all.values().stream()
        .filter(entry -> entry.last().isAfter(oldest))
        .sorted(Comparator.comparing(AlertEntry::last).reversed());
  }

  /** The files of other starters, the newest first. */
  private Stream<Path> others(Path in) {
    return Stream.ofNullable(
            in.toFile().listFiles((_, name) -> name.endsWith(".json") && !name.equals(file)))
        .flatMap(Stream::of)
        .map(other -> Map.entry(-other.lastModified(), other.toPath()))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue);
  }

  private static Stream<AlertEntry> read(Path other) {
    try (InputStream in = Files.newInputStream(other)) {
      return Json.mapper()
          .readerForListOf(AlertEntry.class)
          .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .<List<AlertEntry>>readValue(in.readNBytes(FILE_BYTES))
          .stream();
    } catch (IOException e) {
      LOG.warn("the alerts in {} are not listed: {}", other, CauseText.ofFile(e));
      return Stream.empty();
    }
  }

  private void write(Path in) {
    if (!changed.getAndSet(false)) {
      return;
    }
    try {
      if (!Files.isDirectory(in)) {
        // Not its parent: a payload store that is not mounted must stay missing.
        Files.createDirectory(
            in, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      Files.move(
          Files.writeString(in.resolve(file + ".part"), Json.write(own().values())),
          in.resolve(file),
          StandardCopyOption.ATOMIC_MOVE);
      for (Path old : others(in).skip(MOST_FILES).toList()) {
        Files.deleteIfExists(old);
      }
    } catch (IOException e) {
      LOG.warn("other starters cannot list this one's latest alerts: {}", e.toString());
    }
  }

  @Override
  public void close() {
    writer.close();
    folder.ifPresent(this::write);
  }
}
