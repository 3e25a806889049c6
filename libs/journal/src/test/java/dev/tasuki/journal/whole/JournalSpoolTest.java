package dev.tasuki.journal.whole;

import static dev.tasuki.journal.whole.SampleJournal.entry;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.journal.chain.ChainedJournal;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.JournalCheckup;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalSpoolTest {
  private static final Duration BRIEF = Duration.ofMillis(50);
  private static final Duration LONG = Duration.ofSeconds(60);
  private final Path root;
  private final Path spool;
  private final SampleJournal sample;

  JournalSpoolTest(@TempDir Path root) throws IOException {
    this.root = root;
    spool = Files.createDirectory(root.resolve("spool"));
    sample = new SampleJournal(Files.createDirectory(root.resolve("journal")));
  }

  private Journal writer(JournalStore store, LineKey key, boolean holds, Duration patience) {
    return new ChainedJournal(
        store,
        new ChainedJournal.Writer(
            UUID.randomUUID().toString(),
            key,
            List.of(key.publicText()),
            holds,
            patience,
            () -> sample.now),
        Optional.of(spool));
  }

  /** A process that cannot reach the store. */
  private Journal cutOff(LineKey key, boolean holds) {
    return writer(new JournalFolder(root.resolve("unmounted")), key, holds, BRIEF);
  }

  /** Leaves these in the spool, and returns their files. */
  private List<Path> leave(LineKey key, String... texts) throws Exception {
    List<Path> files;
    try (Journal journal = cutOff(key, true)) {
      for (String text : texts) {
        var _ = journal.report(entry(text));
      }
      files = Stream.of(texts).map(this::spooled).toList();
      spooled("outage");
    }
    return files;
  }

  /** A process that reaches the store, from its start to its end. */
  private void restart(String text) {
    try (Journal journal = writer(sample, SampleJournal.KEY, true, LONG)) {
      journal.append(entry(text));
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(spool)) {
      return all.filter(file -> file.toString().endsWith(".entry")).sorted().toList();
    }
  }

  /** Waits for the file of the entry that has this text or kind. */
  private Path spooled(String word) {
    try (WatchService changes = spool.getFileSystem().newWatchService()) {
      spool.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
      while (true) {
        for (Path file : files()) {
          if (Files.readString(file).contains("\\\"" + word + "\\\"")) {
            return file;
          }
        }
        var change = changes.take();
        change.pollEvents();
        change.reset();
      }
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aStoreAndASpoolThatCannotBeUsedAreEachNamedWithTheirCause() throws IOException {
    Files.delete(spool);
    Files.writeString(spool, "");
    try (Journal journal =
        writer(
            new JournalFolder(root.resolve("unmounted")),
            SampleJournal.KEY,
            true,
            Duration.ofSeconds(2))) {
      assertThatThrownBy(() -> journal.append(entry("refused")))
          .hasMessageEndingWith("unmounted\" does not exist");

      assertThat(JournalCheckup.of(journal).look())
          .map(Diagnosis::line)
          .satisfiesExactly(
              store ->
                  assertThat(store)
                      .startsWith("journal: the journal cannot be written")
                      .contains("does not exist"),
              waiting ->
                  assertThat(waiting)
                      .startsWith("journal.spool: ")
                      .contains("a file is in the way"));
    }
  }

  @Test
  void aProcessThatIsKilledWhileTheStoreIsAwayLosesNothing() throws Exception {
    SigningKeys keys = SigningKeys.make("j");
    Path file =
        Files.writeString(
            root.resolve("tasuki.yml"),
            """
            journal: { folder: journal, spool: spool, signing: { id: j, key: "file:%s" },
                       verifying: [{ id: j, public: "%s" }] }
            """
                .formatted(
                    Files.writeString(Files.createTempFile(root, "key", ""), keys.privateText()),
                    keys.publicText()));
    Files.delete(sample.folder);
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                DyingWriter.class.getName(),
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("log").toFile())
            .start();
    try {
      spooled("pause");
      spooled("outage");
    } catch (AssertionError e) {
      throw new AssertionError("the process said: " + Files.readString(root.resolve("log")), e);
    } finally {
      process.destroyForcibly().waitFor();
    }
    Files.createDirectory(sample.folder);

    try (Journal journal = writer(sample, new LineKey("j", keys.privateText()), true, LONG)) {
      journal.append(entry("after"));
    }

    assertThat(JournalSearch.ofRun("").in(sample).map(JournalRow::kind))
        .containsOnlyOnce("outage")
        .filteredOn(kind -> !kind.equals("outage"))
        .containsExactly("configuration", "refusal", "session", "command", "decision");
    assertThat(sample.texts()).containsSequence("花子", "login", "pause");
    assertThat(sample.flaws()).isEmpty();
    assertThat(files()).isEmpty();
  }

  @Test
  void fourProcessesThatFindTheSameSpoolStoreItOnceAndInOrder() throws Exception {
    String[] texts =
        Stream.iterate(0, i -> i + 1).limit(12).map(i -> "e" + i).toArray(String[]::new);
    leave(SampleJournal.KEY, texts);

    Stream.generate(
            () -> CompletableFuture.runAsync(() -> restart("after"), Thread::startVirtualThread))
        .limit(4)
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(sample.texts()).startsWith(texts).endsWith("after").hasSize(13);
    assertThat(sample.flaws()).isEmpty();
  }

  @Test
  void whatWasRefusedIsNotKeptAndWhatWentOnIsKeptWithItsDefinition() throws Exception {
    String digest = Json.digestOfText("{}");
    try (Journal holding = cutOff(SampleJournal.KEY, true)) {
      assertThatThrownBy(() -> holding.append(entry("refused")))
          .hasMessageContaining("until the journal can be written");
      spooled("outage");
    }
    try (Journal goingOn = cutOff(SampleJournal.KEY, false)) {
      goingOn.attach(digest, () -> "{}");
      goingOn.append(
          JournalEntry.of("note", sample.now, "", "went on", Map.of("definition", digest)));
      spooled("went on");
    }

    restart("after");

    assertThat(sample.texts()).containsExactly("went on", "after");
    assertThat(sample.read(JournalNames.file(digest))).contains("{}".getBytes(UTF_8));
  }

  @Test
  void whatAStoreThatHangsHasNotTakenGoesToTheSpoolToo() throws IOException {
    try (Journal journal = writer(sample, SampleJournal.KEY, true, LONG)) {
      synchronized (sample.created) {
        var _ = journal.report(entry("a"));
        spooled("a");
      }
    }
    assertThat(sample.texts()).containsExactly("a");
    assertThat(files()).isEmpty();
  }

  @Test
  void aWriterToTheSpoolCannotForgeChangeOrReorderAnEntry() throws Exception {
    List<Path> real = leave(SampleJournal.KEY, "a", "b", "c");
    Files.writeString(real.get(0), Files.readString(real.get(0)).replace("hanako", "jiro"));
    Files.move(real.get(2), spool.resolve("0.entry"));
    Path elsewhere = Files.createDirectory(root.resolve("elsewhere"));
    for (Path file : files()) {
      Files.move(file, elsewhere.resolve(file.getFileName()));
    }
    leave(SampleJournal.newKey(), "forged");
    try (Stream<Path> back = Files.list(elsewhere)) {
      for (Path file : back.toList()) {
        Files.move(file, spool.resolve(file.getFileName()));
      }
    }
    Files.write(spool.resolve("rubbish.entry"), new byte[] {-1, '\n', 0, '\n'});
    Files.createDirectory(spool.resolve("folder.entry"));
    Files.createSymbolicLink(spool.resolve("link.entry"), real.get(1));

    restart("after");

    assertThat(JournalSearch.ofRun("").in(sample).map(row -> row.kind() + " " + row.text()))
        .filteredOn(row -> !row.startsWith("outage"))
        .containsExactly("decision b", "forged 7", "decision after");
    assertThat(files()).isEmpty();
    assertThat(spool.resolve("rubbish.entry.refused")).exists();
  }

  @Test
  void anEntryIsNotStoredAgainHoweverFarBackItLies() throws Exception {
    SampleJournal sameFolder = new SampleJournal(sample.folder);
    sameFolder.away.set(true);
    restart("before");
    sample.now = sample.now.plus(Duration.ofDays(1));
    Map<Path, byte[]> copies = new HashMap<>();
    for (Path file : leave(SampleJournal.KEY, "put back")) {
      copies.put(file, Files.readAllBytes(file));
    }
    sample.now = sample.now.plusSeconds(1);
    try (Journal alive = writer(sameFolder, SampleJournal.KEY, true, LONG)) {
      CompletableFuture<Void> stored = alive.report(entry("cut off"));
      spooled("cut off");
      try (Journal other = writer(sample, SampleJournal.KEY, true, LONG)) {
        // More segments than a process reads at its start.
        for (int i = 0; i < 1_002; i++) {
          sample.now = sample.now.plusSeconds(1);
          other.append(entry("e" + i));
        }
      }
      assertThat(sample.texts()).contains("cut off");
      sameFolder.away.set(false);
      stored.get();
    }
    for (Map.Entry<Path, byte[]> copy : copies.entrySet()) {
      Files.write(copy.getKey(), copy.getValue());
    }

    restart("after");

    assertThat(sample.texts()).containsOnlyOnce("put back", "cut off");
    assertThat(files()).isEmpty();
  }

  @Test
  void aFullSpoolTakesNoMoreAndTheEntryStillWaitsInMemory() throws Exception {
    Path large = leave(SampleJournal.KEY, "a").getFirst();
    List<Path> before = files();
    try (var file = new RandomAccessFile(large.toFile(), "rw")) {
      // Behind the signature, where nothing is read.
      file.setLength(256L * 1024 * 1024);
    }
    sample.away.set(true);
    try (Journal journal = writer(sample, SampleJournal.KEY, true, LONG)) {
      journal.keep(entry("b"));
      assertThat(files()).isEqualTo(before);
      sample.away.set(false);
    }
    assertThat(sample.texts()).containsExactly("a", "b");
  }
}
