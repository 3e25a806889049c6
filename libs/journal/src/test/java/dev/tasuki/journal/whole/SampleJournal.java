package dev.tasuki.journal.whole;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.journal.chain.ChainedJournal;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.JournalVerification;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** A folder that can be away or lose an answer, and writers to it. */
final class SampleJournal implements JournalStore {
  static final LineKey KEY = newKey();
  static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");
  final Path folder;
  final AtomicBoolean away = new AtomicBoolean();
  final AtomicBoolean losesAnswer = new AtomicBoolean();

  /** All that was stored. Who holds its monitor keeps the store from answering. */
  final List<String> created = new CopyOnWriteArrayList<>();

  volatile Instant now = BEGINNING;
  private final JournalStore store;

  SampleJournal(Path folder) {
    this.folder = folder;
    this.store = new JournalFolder(folder);
  }

  static LineKey newKey() {
    return new LineKey("test", SigningKeys.make("test").privateText());
  }

  static JournalEntry entry(String text) {
    return JournalEntry.of("decision", BEGINNING, "hanako", text, Map.of()).once(text);
  }

  Journal writer() {
    return writer(KEY, true, Duration.ofSeconds(60));
  }

  Journal writer(LineKey key, boolean holds, Duration patience) {
    return new ChainedJournal(
        this,
        new ChainedJournal.Writer(
            UUID.randomUUID().toString(),
            key,
            List.of(KEY.publicText(), key.publicText()),
            holds,
            patience,
            () -> now));
  }

  Path segment(long number) {
    return folder.resolve(JournalNames.segment(number));
  }

  List<String> texts() throws IOException {
    return JournalSearch.ofRun("")
        .in(this)
        .filter(row -> !row.kind().equals("outage"))
        .map(JournalRow::text)
        .toList();
  }

  /** As somebody finds them who has no key. */
  List<String> flaws(String... pins) throws IOException {
    return Text.inEnglish(JournalVerification.of(this, List.of(), List.of(pins)).flaws());
  }

  @Override
  public boolean create(String name, byte[] content) throws IOException {
    if (away.get()) {
      throw new IOException("away");
    }
    boolean isNew = store.create(name, content);
    synchronized (created) {
      if (isNew) {
        created.add(new String(content, UTF_8));
      }
    }
    if (losesAnswer.getAndSet(false)) {
      throw new IOException("no answer");
    }
    return isNew;
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    return store.read(name);
  }

  @Override
  public long lastSegment() throws IOException {
    return store.lastSegment();
  }
}
