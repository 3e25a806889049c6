package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Buffers entries on disk while the store is unavailable, and picks up those that other processes
 * left. Only its own thread accesses the folder, so a hanging file system blocks no caller. Nothing
 * is written while the store answers in time.
 */
final class JournalSpool {
  private static final Logger LOG = LoggerFactory.getLogger(JournalSpool.class);
  private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(100);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

  /** Unless the store has failed, an entry waits this long for it before being written to disk. */
  private static final Duration OVERDUE = Duration.ofSeconds(1);

  /** Leaves room in memory for the process's own entries. */
  private static final int MOST_TAKEN_OVER = 5_000;

  /** The journal that it serves. */
  interface Owner {
    boolean storeIsAway();

    /** The attached texts that an entry names and that are not stored yet. */
    Map<String, String> filesOf(WaitingEntry entry);

    /** Queues an entry of another process; false if too many wait. */
    boolean takeOver(WaitingEntry entry, Map<String, String> files);

    void note(JournalEntry entry);
  }

  private record Failure(long nanos, Text why) {}

  private volatile Optional<Failure> failure = Optional.empty();
  private final SpoolFolder folder;
  private final ChainedJournal.Writer writer;
  private final Owner owner;
  private final String prefix;
  private final ConcurrentNavigableMap<String, WaitingEntry> unwritten =
      new ConcurrentSkipListMap<>();
  private final ConcurrentMap<String, WaitingEntry> onDisk = new ConcurrentHashMap<>();
  private final CompletableFuture<Boolean> looked = new CompletableFuture<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Semaphore news = new Semaphore(0);
  private final Thread thread =
      Thread.ofPlatform().name("tasuki-journal-spool").daemon().unstarted(this::work);
  private long lookedNanos = System.nanoTime() - BETWEEN_LOOKS.toNanos();
  private long failedNanos = System.nanoTime() - Duration.ofMinutes(1).toNanos();

  JournalSpool(Path folder, ChainedJournal.Writer writer, Owner owner) {
    this.folder = new SpoolFolder(folder);
    this.writer = writer;
    this.owner = owner;
    this.prefix =
        padded(writer.clock().millis()) + "-" + JournalEntry.shortDigest(writer.name()) + "-";
  }

  /** Done once what was left behind is queued, so that it comes before this process's entries. */
  CompletableFuture<Boolean> start() {
    thread.start();
    return looked;
  }

  /** Writes it unless it is stored in time. Does not block. */
  void add(WaitingEntry entry) {
    String name = prefix + padded(entry.sequence) + SpoolFolder.SUFFIX;
    unwritten.put(name, entry);
    news.release();
    var _ = entry.stored.whenComplete((_, _) -> unwritten.remove(name));
  }

  /** Those that any process may store. A live view. */
  Collection<WaitingEntry> entries() {
    return Collections.unmodifiableCollection(onDisk.values());
  }

  /** Why the folder cannot be used. What failed is tried again, so an old failure is over. */
  Optional<Text> problem() {
    return failure
        .filter(last -> System.nanoTime() - last.nanos() < BETWEEN_LOOKS.multipliedBy(2).toNanos())
        .map(Failure::why);
  }

  private static String padded(long number) {
    return Long.toString(1_000_000_000_000_000L + number).substring(1);
  }

  private void work() {
    try {
      do {
        if (System.nanoTime() - lookedNanos >= BETWEEN_LOOKS.toNanos()) {
          attempt(this::takeOver);
          lookedNanos = System.nanoTime();
          looked.complete(true);
        }
        attempt(() -> write(owner.storeIsAway()));
        attempt(this::removeStored);
        awaitWork();
      } while (!closing.await(BETWEEN_ROUNDS.toMillis(), TimeUnit.MILLISECONDS));
      attempt(() -> write(true));
      attempt(this::removeStored);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** With nothing to write or remove, it sleeps until an entry comes or the next look is due. */
  private void awaitWork() throws InterruptedException {
    news.drainPermits();
    if (unwritten.isEmpty() && onDisk.isEmpty() && closing.getCount() > 0) {
      var _ =
          news.tryAcquire(
              lookedNanos + BETWEEN_LOOKS.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }

  private interface Task {
    void run() throws IOException;
  }

  /** What fails is tried again in a later round, and logged once a minute. */
  private void attempt(Task task) {
    try {
      task.run();
    } catch (IOException | RuntimeException e) {
      failure = Optional.of(new Failure(System.nanoTime(), StoreFailures.text(e)));
      if (System.nanoTime() - failedNanos >= Duration.ofMinutes(1).toNanos()) {
        failedNanos = System.nanoTime();
        LOG.error(
            "{}: the journal's spool cannot be used, so entries wait in memory: {}",
            RunbookError.JOURNAL_UNREACHABLE.id(),
            StoreFailures.text(e));
      }
    }
  }

  private void write(boolean all) throws IOException {
    for (Map.Entry<String, WaitingEntry> next : unwritten.entrySet()) {
      String name = next.getKey();
      WaitingEntry entry = next.getValue();
      if (!all && System.nanoTime() - entry.queuedNanos < OVERDUE.toNanos()) {
        return;
      }
      // First, since another process may store it as soon as the file is there.
      onDisk.put(name, entry);
      folder.write(
          name,
          new SpooledEntry(
                  name, entry.queued, entry.id, entry.tag, entry.json, owner.filesOf(entry))
              .signedBy(writer.key()));
      unwritten.remove(name);
      entry.kept.complete(true);
    }
  }

  private void removeStored() throws IOException {
    for (Map.Entry<String, WaitingEntry> next : onDisk.entrySet()) {
      if (next.getValue().stored.isDone()) {
        onDisk.remove(next.getKey());
        folder.remove(next.getKey());
      }
    }
  }

  /** Whether their process still lives does not matter: the chain takes each id once. */
  private void takeOver() throws IOException {
    int refused = 0;
    try {
      for (String name : folder.names()) {
        Optional<byte[]> bytes =
            onDisk.containsKey(name) || onDisk.size() >= MOST_TAKEN_OVER
                ? Optional.empty()
                : folder.read(name);
        if (bytes.isEmpty()) {
          continue;
        }
        Optional<SpooledEntry> found = SpooledEntry.read(name, bytes.get(), writer.trusted());
        if (found.isEmpty()) {
          refused += folder.setAside(name) ? 1 : 0;
        } else if (!queued(found.get())) {
          return;
        }
      }
    } finally {
      if (refused > 0) {
        LOG.error("{} files of the journal's spool are changed or forged: see *.refused", refused);
        owner.note(
            JournalEntry.of(
                "forged", writer.clock().instant(), "", Integer.toString(refused), Map.of()));
      }
    }
  }

  private boolean queued(SpooledEntry found) {
    WaitingEntry entry = new WaitingEntry(found);
    onDisk.put(found.name(), entry);
    if (owner.takeOver(entry, found.files())) {
      return true;
    }
    onDisk.remove(found.name());
    return false;
  }

  /** Writes all that still waits. */
  void finish(Duration patience) throws InterruptedException {
    closing.countDown();
    news.release();
    if (!thread.join(patience)) {
      LOG.error("the journal's spool does not answer in time");
    }
  }
}
