package dev.tasuki.journal.store;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.protocol.doctor.Sharing;
import dev.tasuki.protocol.journal.JournalEntry;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Two processes share a journal if each finds the other's last segment in its own store. The first
 * segment would not tell a journal from a copy of it.
 */
public final class SharedJournal implements Sharing {
  private static final Pattern FINGERPRINT = Pattern.compile("([1-9][0-9]{0,8})[.][0-9a-f]{6}");

  private final JournalStore store;
  private long last;

  private SharedJournal(JournalStore store) {
    this.store = store;
  }

  /** Connects on first use. */
  public static Sharing of(TasukiConfiguration configuration, Secrets secrets) {
    return configuration
        .journal()
        .<Sharing>map(at -> new SharedJournal(Journals.store(at.location(), secrets)))
        .orElseGet(() -> new Sharing.Equal(NONE));
  }

  @Override
  public synchronized Optional<String> fingerprint() throws IOException {
    // Listing costs more than reading, and mostly nothing is new.
    if (store.read(JournalNames.segment(last + 1)).isPresent()) {
      last = store.lastSegment();
    }
    return last == 0 ? Optional.empty() : fingerprintOf(last);
  }

  @Override
  public boolean has(String fingerprint) throws IOException {
    Matcher parts = FINGERPRINT.matcher(fingerprint);
    return parts.matches()
        && fingerprintOf(Long.parseLong(parts.group(1))).equals(Optional.of(fingerprint));
  }

  private Optional<String> fingerprintOf(long segment) throws IOException {
    return JournalSegment.find(store, segment)
        .map(found ->
            segment + "." + JournalEntry.shortDigest(found.signed().line()).substring(0, 6));
  }

  @Override
  public void close() {
    store.close();
  }
}
