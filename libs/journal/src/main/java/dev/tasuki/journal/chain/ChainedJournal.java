package dev.tasuki.journal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal writer of one process. One thread stores the queued entries as one segment, and
 * retries until it succeeds. Meanwhile, entries about events that have already happened wait in the
 * spool.
 */
public final class ChainedJournal implements Journal {
  private static final Logger LOG = LoggerFactory.getLogger(ChainedJournal.class);
  private static final Text SLOW = Text.of("journal.slow");
  private static final int MOST_WAITING = 20_000;
  private static final int MOST_IN_SEGMENT = 500;
  private static final Duration BETWEEN_TRIES = Duration.ofMillis(250);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

  private static final Duration SPOOL_PATIENCE = Duration.ofSeconds(2);

  /** A worker and a starter in one process would otherwise log each head twice. */
  private static final AtomicReference<String> LOGGED_HEAD = new AtomicReference<>("");

  /**
   * Who writes.
   *
   * @param name of this process and no other
   * @param trusted public keys of all writers, its own too
   * @param holds whether callers fail while the store is away
   * @param patience how long a caller waits
   */
  public record Writer(
      String name,
      LineKey key,
      List<String> trusted,
      boolean holds,
      Duration patience,
      InstantSource clock) {}

  private record Outage(long sinceNanos, Text why) {}

  private final JournalStore store;
  private final Writer writer;
  private final ChainEnd end;
  private final JournalUpkeep upkeep;
  private final SegmentPace pace = new SegmentPace();
  private final BlockingQueue<WaitingEntry> waiting = new LinkedBlockingQueue<>(MOST_WAITING);
  private final Set<String> attached = ConcurrentHashMap.newKeySet();
  private final Map<String, String> files = new ConcurrentHashMap<>();
  private final AtomicLong dropped = new AtomicLong();
  private final Optional<JournalSpool> spool;
  private final Thread thread;
  private volatile Optional<Outage> outage = Optional.empty();
  private volatile CompletableFuture<Boolean> newest = CompletableFuture.completedFuture(true);
  private volatile CompletableFuture<Boolean> newestKept = newest;
  private volatile boolean closed;

  /** The store's work under way, which may hang without failing. */
  private volatile Optional<Outage> unanswered = Optional.empty();

  /** Without a spool. */
  public ChainedJournal(JournalStore store, Writer writer) {
    this(store, writer, Optional.empty());
  }

  /**
   * Begins at once; the store need not be there. It is closed with this journal.
   *
   * @param spoolFolder without one, entries wait in memory only
   */
  public ChainedJournal(JournalStore store, Writer writer, Optional<Path> spoolFolder) {
    this.store = store;
    this.writer = writer;
    this.end = new ChainEnd(store, writer);
    this.upkeep =
        new JournalUpkeep(store, writer.name(), System::nanoTime, pin -> logHead(pin.toString()));
    this.spool = spoolFolder.map(folder -> new JournalSpool(folder, writer, new Spooling()));
    this.thread = Thread.ofPlatform().name("tasuki-journal").daemon().start(this::work);
    spool.ifPresent(it -> await(it.start(), System.nanoTime() + writer.patience().toNanos()));
  }

  private static void logHead(String head) {
    if (!head.equals(LOGGED_HEAD.getAndSet(head))) {
      LOG.info("journal head {}", head);
    }
  }

  @Override
  public void append(List<JournalEntry> entries) {
    var _ = appended(entries);
  }

  @Override
  public boolean appendFirst(JournalEntry entry) {
    return appended(List.of(entry));
  }

  @Override
  public Set<String> recentIds(String prefix) {
    return end.recentIds(prefix);
  }

  /** The writer reads on before each batch, and does not store an id that it knows. */
  @Override
  public void catchUp() {
    end.last()
        .ifPresent(head -> {
          String known = head.head().entries().getLast().id();
          WaitingEntry again =
              queue(
                  new JournalEntry(
                      known, "", writer.clock().instant(), "", "", "", "", "", "", new TreeMap<>()),
                  false);
          if (!await(again.stored, System.nanoTime() + writer.patience().toNanos())) {
            again.stored.cancel(false);
          }
        });
  }

  private boolean appended(List<JournalEntry> entries) {
    // The timeout counts from the start of an outage, so callers do not wait during a long one.
    long deadline =
        away().map(Outage::sinceNanos).orElseGet(System::nanoTime) + writer.patience().toNanos();
    if (writer.holds() && deadline - System.nanoTime() <= 0) {
      throw unreachable();
    }
    List<WaitingEntry> all = entries.stream().map(entry -> queue(entry, !writer.holds())).toList();
    if (all.stream().allMatch(one -> await(one.stored, deadline))) {
      return all.stream().allMatch(one -> one.stored.resultNow());
    }
    if (writer.holds()) {
      all.forEach(one -> one.stored.cancel(false));
      throw unreachable();
    }
    // Spool only now: if another process had stored the entry from the spool, it would have looked
    // like a duplicate.
    all.forEach(this::toSpool);
    awaitKept(all);
    return true;
  }

  @Override
  public CompletableFuture<Void> report(JournalEntry entry) {
    WaitingEntry one = queue(entry, true);
    toSpool(one);
    return writer.holds() ? CompletableFuture.allOf(one.stored) : CompletableFuture.allOf();
  }

  @Override
  public void keep(JournalEntry entry) {
    WaitingEntry one = queue(entry, true);
    toSpool(one);
    awaitKept(List.of(one));
  }

  private void toSpool(WaitingEntry one) {
    if (!one.stored.isDone()) {
      newestKept = one.kept;
      spool.ifPresent(it -> it.add(one));
    }
  }

  private void awaitKept(List<WaitingEntry> all) {
    if (spool.isPresent()) {
      long deadline = System.nanoTime() + SPOOL_PATIENCE.toNanos();
      all.forEach(one -> await(one.kept, deadline));
    }
  }

  private WaitingEntry queue(JournalEntry entry, boolean happensAnyway) {
    WaitingEntry one = new WaitingEntry(entry, writer.clock().instant(), end.seen());
    if (waiting.offer(one)) {
      newest = one.stored;
    } else {
      dropped.addAndGet(happensAnyway ? 1 : 0);
      one.stored.completeExceptionally(unreachable());
    }
    return one;
  }

  private static boolean await(CompletableFuture<Boolean> stored, long deadlineNanos) {
    try {
      stored.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException | CancellationException e) {
      return false;
    }
  }

  private RunbookException unreachable() {
    return new RunbookException(
        RunbookError.JOURNAL_UNREACHABLE, Text.of("journal.away", outage().orElse(SLOW)));
  }

  @Override
  public void attach(String digest, Supplier<String> text) {
    if (!attached.contains(digest)) {
      files.computeIfAbsent(digest, _ -> text.get());
    }
  }

  @Override
  public Optional<Text> outage() {
    return away().map(Outage::why);
  }

  @Override
  public Optional<Text> spoolProblem() {
    return spool.flatMap(JournalSpool::problem);
  }

  private Optional<Outage> away() {
    return outage.or(() ->
        unanswered.filter(
            work -> System.nanoTime() - work.sinceNanos() > writer.patience().toNanos()));
  }

  private void work() {
    List<WaitingEntry> batch = new ArrayList<>();
    try {
      while (!closed) {
        unanswered = Optional.of(new Outage(System.nanoTime(), SLOW));
        store(batch);
        unanswered = Optional.empty();
        batch.removeIf(entry -> entry.stored.isDone());
        if (outage.isPresent()) {
          Thread.sleep(BETWEEN_TRIES);
          waiting.drainTo(batch, MOST_IN_SEGMENT - batch.size());
        } else {
          gather(batch);
        }
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  /** Takes entries until one of them may wait no longer, or it is time to look at the store. */
  private void gather(List<WaitingEntry> batch) throws InterruptedException {
    long began = System.nanoTime();
    long pause = BETWEEN_LOOKS.toNanos();
    while (batch.size() < MOST_IN_SEGMENT) {
      WaitingEntry next = waiting.poll(began + pause - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (next == null) {
        return;
      }
      batch.add(next);
      pause = Math.min(pause, pace.pauseNanos(next.tag, System.nanoTime()));
    }
  }

  private void store(List<WaitingEntry> batch) {
    long began = System.nanoTime();
    try {
      for (Map.Entry<String, String> file : Map.copyOf(files).entrySet()) {
        store.create(JournalNames.file(file.getKey()), file.getValue().getBytes(UTF_8));
        attached.add(file.getKey());
        files.remove(file.getKey());
      }
      end.store(batch, spool.map(JournalSpool::entries).orElse(List.of()));
      end.last().ifPresent(upkeep::reached);
      outage.ifPresent(_ -> LOG.info("the journal is written again"));
      outage = Optional.empty();
      if (dropped.get() > 0 && waiting.size() < MOST_WAITING / 2) {
        long count = dropped.getAndSet(0);
        var _ =
            report(
                JournalEntry.of(
                    "dropped", writer.clock().instant(), "", Long.toString(count), Map.of()));
      }
    } catch (IOException | RuntimeException e) {
      Text why = StoreFailures.text(e);
      if (outage.isEmpty() && !closed) {
        LOG.error(
            "{}: the journal cannot be written: {}", RunbookError.JOURNAL_UNREACHABLE.id(), why);
        // Also keeps a store that can only be read from passing as fixed.
        var _ =
            report(
                JournalEntry.of("outage", writer.clock().instant(), "", why.english(), Map.of()));
      }
      outage = Optional.of(new Outage(outage.map(Outage::sinceNanos).orElse(began), why));
    }
  }

  private final class Spooling implements JournalSpool.Owner {
    @Override
    public boolean storeIsAway() {
      return away().isPresent();
    }

    @Override
    public Map<String, String> filesOf(WaitingEntry entry) {
      return files.entrySet().stream()
          .filter(file -> entry.json.contains(file.getKey()))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public boolean takeOver(WaitingEntry entry, Map<String, String> named) {
      named.forEach((digest, text) -> attach(digest, () -> text));
      return waiting.offer(entry);
    }

    @Override
    public void note(JournalEntry entry) {
      var _ = report(entry);
    }
  }

  /** Gives what waits a few seconds to be stored, and leaves the rest in the spool. */
  @Override
  public void close() {
    boolean allStored = await(newest, System.nanoTime() + writer.patience().toNanos());
    closed = true;
    thread.interrupt();
    try {
      if (spool.isPresent()) {
        spool.get().finish(writer.patience().plus(SPOOL_PATIENCE));
      }
      if (thread.join(writer.patience())) {
        upkeep.finish(writer.patience());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!allStored) {
      LOG.error(
          "{}: the process ends before all its entries are in the journal; {}",
          RunbookError.JOURNAL_UNREACHABLE.id(),
          spool.isPresent() && newestKept.isDone() ? "they wait in the spool" : "they are lost");
    }
    store.close();
  }

  @Override
  public boolean holdsRuns() {
    return writer.holds();
  }
}
