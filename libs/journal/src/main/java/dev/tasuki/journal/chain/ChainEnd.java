package dev.tasuki.journal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ExplainedIoException;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Follows the end of the chain and adds to it. Writers need no lock: the store gives the next
 * number to one of them, and the others read that segment and try the number after it. Not
 * thread-safe.
 */
final class ChainEnd {
  private static final int SEGMENTS_READ_AT_START = 1_000;
  private static final int IDS_REMEMBERED = 50_000;

  private final JournalStore store;
  private final ChainedJournal.Writer writer;
  private final String publicKey;

  private record Seen(String writer, long segment) {}

  /** By the id of an entry. */
  private final SequencedMap<String, Seen> recent = new LinkedHashMap<>();

  private final NavigableSet<String> sortedIds = new ConcurrentSkipListSet<>();

  private volatile Optional<SignedHead> last = Optional.empty();
  private long endAtStart;

  /** Ids up to this segment may be missing from {@link #recent}. */
  private long forgottenThrough;

  ChainEnd(JournalStore store, ChainedJournal.Writer writer) {
    this.store = store;
    this.writer = writer;
    this.publicKey = writer.key().publicText();
  }

  Optional<SignedHead> last() {
    return last;
  }

  /** Of the last segment seen, if any. Any thread may ask. */
  OptionalLong seen() {
    return last.isEmpty() ? OptionalLong.empty() : OptionalLong.of(number());
  }

  /** Any thread may ask. */
  Set<String> recentIds(String prefix) {
    return Set.copyOf(sortedIds.subSet(prefix, prefix + Character.MAX_VALUE));
  }

  long number() {
    return last.map(signed -> signed.head().segment()).orElse(0L);
  }

  /** Checks that what was seen last is still there, and reads what others have added. */
  void follow() throws IOException {
    if (last.isEmpty()) {
      endAtStart = store.lastSegment();
      forgottenThrough = Math.max(0, endAtStart - SEGMENTS_READ_AT_START);
      ReadAhead.segments(store, forgottenThrough + 1, endAtStart).forEach(this::check);
    } else if (!stillThere(last.get())) {
      throw JournalSegment.damaged(Text.of("segment.replaced", number()));
    }
    readOn();
    if (number() < endAtStart) {
      throw JournalSegment.damaged(Text.of("segment.missing", number() + 1));
    }
  }

  private boolean stillThere(SignedHead seen) throws IOException {
    return store
        .read(JournalNames.segment(number()))
        .filter(bytes -> new String(bytes, UTF_8).startsWith(seen.text()))
        .isPresent();
  }

  private void readOn() throws IOException {
    for (var next = JournalSegment.find(store, number() + 1);
        next.isPresent();
        next = JournalSegment.find(store, number() + 1)) {
      check(next.get());
    }
  }

  /** To build on a forged segment would be to sign it. */
  private void check(JournalSegment segment) {
    List<Text> flaws = segment.flaws(last, writer.trusted());
    if (!flaws.isEmpty()) {
      throw JournalSegment.damaged(flaws.getFirst());
    }
    accept(segment.signed());
  }

  private void accept(SignedHead signed) {
    last = Optional.of(signed);
    Seen seen = new Seen(signed.head().writer(), signed.head().segment());
    signed.head().entries().forEach(item -> recent.put(item.id(), seen));
    signed.head().entries().forEach(item -> sortedIds.add(item.id()));
    while (recent.size() > IDS_REMEMBERED) {
      sortedIds.remove(recent.firstEntry().getKey());
      forgottenThrough = Math.max(forgottenThrough, recent.pollFirstEntry().getValue().segment());
    }
  }

  /**
   * Stores the entries that are not stored yet, and completes their futures. Safe to retry.
   *
   * @param spooled all entries that other processes may have stored from the spool, whether or not
   *     they are in this batch
   */
  void store(List<WaitingEntry> entries, Collection<WaitingEntry> spooled) throws IOException {
    follow();
    settle(spooled);
    for (var open = unstored(entries); !open.isEmpty(); open = unstored(entries)) {
      JournalSegment segment = next(open);
      long wanted = number() + 1;
      if (store.create(JournalNames.segment(wanted), segment.bytes())) {
        accept(segment.signed());
      } else {
        readOn();
        if (number() < wanted) {
          throw new ExplainedIoException(Text.of("segment.unreadable", wanted));
        }
      }
    }
  }

  private void settle(Collection<WaitingEntry> spooled) throws IOException {
    if (spooled.isEmpty()) {
      return;
    }
    List<WaitingEntry> open = spooled.stream().filter(entry -> !isStored(entry)).toList();
    new LookBack(store, writer.trusted()).settle(open, forgottenThrough);
    open.forEach(entry -> entry.absentThrough = OptionalLong.of(number()));
  }

  /**
   * Completes the entry's future if it was stored recently. Also returns true for a cancelled
   * entry.
   */
  private boolean isStored(WaitingEntry entry) {
    Seen seen = recent.get(entry.id);
    if (seen != null) {
      entry.stored.complete(entry.sent && writer.name().equals(seen.writer()));
    }
    return entry.stored.isDone();
  }

  private Collection<WaitingEntry> unstored(List<WaitingEntry> entries) {
    Map<String, WaitingEntry> open = new LinkedHashMap<>();
    for (WaitingEntry entry : entries) {
      if (!isStored(entry)) {
        open.putIfAbsent(entry.id, entry);
      }
    }
    return open.values();
  }

  private JournalSegment next(Collection<WaitingEntry> entries) {
    long first = last.map(SignedHead::nextEntry).orElse(1L);
    String previous = last.map(signed -> signed.head().entries().getLast().digest()).orElse("");
    List<String> lines = new ArrayList<>();
    List<SignedHead.Item> items = new ArrayList<>();
    for (WaitingEntry entry : entries) {
      entry.sent = true;
      String line =
          "{\"number\":"
              + (first + lines.size())
              + ",\"previous\":\""
              + previous
              + "\",\"entry\":"
              + entry.json
              + "}";
      previous = Json.digestOfText(line);
      lines.add(line);
      items.add(new SignedHead.Item(entry.id, entry.tag, previous));
    }
    SignedHead.Head head =
        new SignedHead.Head(
            number() + 1,
            last.map(SignedHead::digest).orElse(""),
            first,
            writer.clock().instant().truncatedTo(ChronoUnit.MILLIS),
            writer.name(),
            publicKey,
            items);
    return new JournalSegment(SignedHead.sign(head, writer.key()), lines);
  }
}
