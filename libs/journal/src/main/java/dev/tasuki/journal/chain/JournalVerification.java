package dev.tasuki.journal.chain;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads a whole journal and says where it is not as it was written. Needs nothing but the store.
 */
public final class JournalVerification {
  private static final int MOST_FLAWS = 100;

  /**
   * What was found.
   *
   * @param head the pin of the last segment
   * @param keys that signed
   * @param flaws the first hundred or so; none if it is intact
   */
  public record Result(
      long entries,
      String head,
      List<String> keys,
      @JsonSerialize(contentUsing = ToStringSerializer.class) List<Text> flaws) {}

  private record Found(long number, Optional<JournalSegment> segment, Text flaw) {}

  private final JournalStore store;
  private final boolean keysGiven;
  private final Set<String> trusted;
  private final Set<String> pins;
  private final Set<String> signers = new TreeSet<>();
  private final Set<String> files = new TreeSet<>();
  private final List<Text> flaws = new ArrayList<>();
  private final List<JournalRow> rows = new ArrayList<>();
  private Optional<SignedHead> before = Optional.empty();
  private int flawsBeforeVolume;
  private long entries;

  private JournalVerification(
      JournalStore store, Collection<String> keys, Collection<String> pins) {
    this.store = store;
    this.keysGiven = !keys.isEmpty();
    this.trusted = new TreeSet<>(keys);
    this.pins = new TreeSet<>(pins);
  }

  /**
   * Checks it.
   *
   * @param keys public keys that may sign. Without any: that of the first segment, and those that a
   *     configuration entry under such a key names
   * @param pins heads that were kept outside
   */
  public static Result of(JournalStore store, Collection<String> keys, Collection<String> pins)
      throws IOException {
    return new JournalVerification(store, keys, pins).run();
  }

  private Result run() throws IOException {
    long last = Math.max(1, store.lastSegment());
    Iterator<Found> all = ReadAhead.of(store, 1, last, this::find).iterator();
    while (flaws.size() < MOST_FLAWS && all.hasNext()) {
      Found found = all.next();
      found.segment().ifPresentOrElse(this::check, () -> flaws.add(found.flaw()));
      before = found.segment().map(JournalSegment::signed);
      if (found.number() % JournalNames.VOLUME == 0) {
        checkIndex(found.number() / JournalNames.VOLUME - 1);
      }
    }
    for (String digest : files) {
      if (!store
          .read(JournalNames.file(digest))
          .map(PayloadStore::digestOf)
          .equals(Optional.of(digest))) {
        flaws.add(Text.of("evidence.file-changed", JournalNames.file(digest)));
      }
    }
    if (!all.hasNext()) {
      pins.forEach(pin -> flaws.add(Text.of("journal.pin-missing", pin)));
    }
    return new Result(
        entries, before.map(SignedHead::pin).orElse(""), List.copyOf(signers), List.copyOf(flaws));
  }

  private Found find(long number) throws IOException {
    try {
      return new Found(number, Optional.of(JournalSegment.read(store, number)), Text.EMPTY);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.JOURNAL_DAMAGED) {
        throw e;
      }
      return new Found(number, Optional.empty(), CauseText.message(e));
    }
  }

  private void check(JournalSegment segment) {
    SignedHead.Head head = segment.signed().head();
    if (trusted.isEmpty()) {
      trusted.add(head.key());
    }
    pins.remove(segment.signed().pin());
    entries += segment.lines().size();
    if (flaws.addAll(segment.flaws(before, trusted))) {
      return;
    }
    signers.add(head.key());
    List<StoredEntry> stored = segment.entries();
    rows.addAll(JournalRow.of(head.segment(), stored));
    for (StoredEntry one : stored) {
      files.addAll(one.named(RunEntries.DEFINITION));
      if (!keysGiven
          && one.entry().kind().equals("configuration")
          && one.entry().details().get("journalKeys") instanceof Map<?, ?> keys) {
        keys.values().forEach(key -> trusted.add(String.valueOf(key)));
      }
    }
  }

  /** One that is missing hides nothing: searches read the segments then. */
  private void checkIndex(long volume) throws IOException {
    Optional<byte[]> index = store.read(JournalNames.index(volume));
    if (flaws.size() == flawsBeforeVolume
        && index.isPresent()
        && !Arrays.equals(index.get(), JournalRow.index(rows))) {
      flaws.add(Text.of("journal.bad-index", JournalNames.index(volume)));
    }
    flawsBeforeVolume = flaws.size();
    rows.clear();
  }
}
