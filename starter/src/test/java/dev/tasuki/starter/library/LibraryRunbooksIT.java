package dev.tasuki.starter.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundleFile;
import dev.tasuki.runbook.library.BundleOrigin;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.starter.audit.StarterJournal;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class LibraryRunbooksIT {
  private static final SigningKeys REVIEWER = SigningKeys.make("reviewer-1");
  private static final SigningKeys STRANGER = SigningKeys.make("stranger-1");
  private static final Duration OFTEN = Duration.ofMillis(5);
  private static final Duration NEVER = Duration.ofDays(1);
  private static final Duration SOON = Duration.ofMinutes(2);

  @TempDir Path folder;
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger room = (Logger) LoggerFactory.getLogger("dev.tasuki.starter.library");

  @BeforeEach
  void listen() {
    log.start();
    room.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    room.detachAppender(log);
  }

  private static String runbook(String id, String title) {
    return """
    runbook: %s
    title: %s
    category: node
    owner: "@sre"
    target: none
    steps:
      - finish: { outcome: done, message: Done. }
    """
        .formatted(id, title);
  }

  private static String bundle(String commit, SigningKeys keys, String text) {
    return BundleFile.write(
        Bundle.of(
            commit,
            Instant.parse("2026-11-28T09:00:00Z"),
            new TreeMap<>(Map.of("mine.yaml", text))),
        keys.signer());
  }

  /** Whoever reads sees the old one or the new one. */
  private void lay(String text) throws IOException {
    Path next = Files.writeString(folder.resolve("next"), text);
    Files.move(
        next,
        folder.resolve("bundle.json"),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  private TasukiConfiguration configuration(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), text);
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }

  /** Under it the shipped runbook has a gate that nobody passes: no matter of the bundle. */
  private TasukiConfiguration bundled() throws IOException {
    return configuration(
        """
        runbooks: { bundle: bundle.json }
        shipped: [node-replace]
        clusters: { a: {} }
        keys: { reviewing: [ { id: reviewer-1, public: "%s" } ] }
        """
            .formatted(REVIEWER.publicText()));
  }

  private static void await(BooleanSupplier condition) {
    LoadAwareDeadline deadline = LoadAwareDeadline.after(SOON);
    while (!condition.getAsBoolean()) {
      assertThat(deadline.hasPassed()).as("awaited for " + SOON).isFalse();
      LockSupport.parkNanos(OFTEN.toNanos());
    }
  }

  private List<String> warnings() {
    return logged(Level.WARN).stream().filter(line -> line.contains("come from folders")).toList();
  }

  private List<String> logged(Level level) {
    return List.copyOf(log.list).stream()
        .filter(event -> event.getLevel() == level)
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  private static String commit(LibraryRunbooks runbooks) {
    return runbooks.state().bundle().map(BundleOrigin::commit).orElse("");
  }

  @Test
  void aFollowedFolderIsReadAgainAndARunbookThatAnEditBreaksStaysAsItWas() throws IOException {
    Path own = Files.createDirectory(folder.resolve("own"));
    Path mine = Files.writeString(own.resolve("mine.yaml"), runbook("mine", "First"));
    try (LibraryRunbooks runbooks =
        LibraryRunbooks.following(configuration("runbooks: [own]\nshipped: []\n"))) {
      assertThat(runbooks.get("mine").definition().title()).isEqualTo("First");

      Files.writeString(mine, runbook("mine", "Second"));
      assertThat(runbooks.get("mine").definition().title()).isEqualTo("Second");

      Files.writeString(mine, runbook("mine", "[Third"));
      Files.writeString(own.resolve("other.yaml"), runbook("other", "Other"));
      assertThat(runbooks.all())
          .extracting(one -> one.definition().title())
          .containsExactly("Second", "Other");
      assertThat(runbooks.leftOut()).singleElement().asString().contains("mine.yaml");

      Files.delete(mine);
      assertThat(runbooks.find("mine")).isEmpty();
    }
  }

  @Test
  void aFixThatShippedLeavesOutIsExplainedUnlessTheTeamHasItsOwn() throws IOException {
    Path own = Files.createDirectory(folder.resolve("own"));
    Files.writeString(
        own.resolve("mine.yaml"),
        runbook("mine", "Mine")
            .replace("target: none", "target: cluster")
            .replace(
                "outcome: done",
                "outcome: handed-over, next: db-sessions-end, with: { database: a }"));
    try (LibraryRunbooks runbooks =
        LibraryRunbooks.following(configuration("runbooks: [own]\nshipped: []\n"))) {
      assertThatThrownBy(() -> runbooks.get("db-sessions-end"))
          .hasMessageContaining("\"shipped\" in tasuki.yml leaves it out");
      assertThatThrownBy(() -> runbooks.get("db-sessions")).hasMessageNotContaining("shipped");
      assertThat(runbooks.unlistedFixes().orElseThrow().line())
          .contains("\"shipped\" in tasuki.yml: db-sessions-end");

      Files.writeString(
          own.resolve("end.yaml"),
          runbook("db-sessions-end", "Ours")
              + "parameters: { database: { type: name, description: Its name } }\n");
      assertThat(runbooks.find("db-sessions-end")).isPresent();
      assertThat(runbooks.unlistedFixes()).isEmpty();
    }
  }

  @Test
  void aBundleIsInForceOnceItIsLoaded() throws IOException {
    lay(bundle("first", REVIEWER, runbook("mine", "Mine")));
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(bundled(), NEVER)) {
      assertThat(runbooks.get("mine").origin().orElseThrow())
          .matches("first@[0-9a-f]{12} by reviewer-1");
      assertThat(runbooks.state().bundle().map(BundleOrigin::text))
          .isEqualTo(runbooks.get("mine").origin());
      assertThat(runbooks.state().problem().map(Text::english)).isEmpty();
    }
  }

  @Test
  void eachBundleThatComesIntoForceIsJournalled() throws IOException {
    List<JournalEntry> written = new CopyOnWriteArrayList<>();
    Journal journal =
        new Journal() {
          @Override
          public void append(List<JournalEntry> entries) {
            written.addAll(entries);
          }

          @Override
          public CompletableFuture<Void> report(JournalEntry entry) {
            written.add(entry);
            return CompletableFuture.allOf();
          }
        };
    lay(bundle("first", REVIEWER, runbook("mine", "Mine")));
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(bundled(), OFTEN)) {
      StarterJournal.watch(runbooks, journal, InstantSource.system());
      await(() -> !written.isEmpty());
      lay(bundle("second", REVIEWER, runbook("yours", "Yours")));
      await(() -> written.size() > 1);
    }
    assertThat(written).extracting(JournalEntry::kind).containsOnly("bundle");
    assertThat(written)
        .map(entry ->
            ((BundleOrigin) Objects.requireNonNull(entry.details().get("bundle"))).commit())
        .containsExactly("first", "second");
  }

  @Test
  void anotherBundleReplacesTheOldOneWholeAndWhoHoldsAnOldRunbookKeepsIt() throws IOException {
    lay(bundle("first", REVIEWER, runbook("mine", "Mine")));
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(bundled(), OFTEN)) {
      StartableRunbook old = runbooks.get("mine");
      lay(bundle("second", REVIEWER, runbook("yours", "Yours")));
      await(() -> commit(runbooks).equals("second"));
      assertThat(runbooks.find("mine")).isEmpty();
      assertThat(runbooks.get("yours").origin().orElseThrow()).startsWith("second@");
      assertThat(old.definition().title()).isEqualTo("Mine");
      assertThat(old.origin().orElseThrow()).startsWith("first@");
    }
  }

  @Test
  void aBadBundleIsRefusedOnceWithItsReasonAndTheOldOneStays() throws IOException {
    lay(bundle("first", REVIEWER, runbook("mine", "Mine")));
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(bundled(), OFTEN)) {
      assertThat(runbooks.find("mine")).isPresent();
      lay(bundle("strange", STRANGER, runbook("mine", "Evil")));
      await(() ->
          runbooks.state().problem().map(Text::english).orElse("").contains("\"stranger-1\""));
      lay(bundle("unsound", REVIEWER, "runbook: mine\ntitel: x\n"));
      await(() ->
          runbooks
              .state()
              .problem()
              .map(Text::english)
              .orElse("")
              .contains("did you mean \"title\"?"));
      Files.delete(folder.resolve("bundle.json"));
      await(() ->
          runbooks.state().problem().map(Text::english).orElse("").contains("there is no bundle"));
      assertThat(commit(runbooks)).isEqualTo("first");
      assertThat(runbooks.get("mine").definition().title()).isEqualTo("Mine");
      lay(bundle("second", REVIEWER, runbook("mine", "Mended")));
      await(() -> runbooks.state().problem().isEmpty());
      assertThat(commit(runbooks)).isEqualTo("second");
      assertThat(logged(Level.ERROR))
          .hasSize(3)
          .allSatisfy(line -> assertThat(line).contains("is refused", "stay in force"));
    }
  }

  @Test
  void aBundleThatIsPutBackIsNoLongerRefused() throws IOException {
    String good = bundle("first", REVIEWER, runbook("mine", "Mine"));
    lay(good);
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(bundled(), OFTEN)) {
      assertThat(runbooks.find("mine")).isPresent();
      lay(good.replace("Mine", "Evil"));
      await(() -> runbooks.state().problem().map(Text::english).isPresent());
      lay(good);
      await(() -> runbooks.state().problem().map(Text::english).isEmpty());
      assertThat(commit(runbooks)).isEqualTo("first");
    }
  }

  @Test
  void aStarterWithABadBundleIsNotStarted() throws IOException {
    lay(bundle("first", REVIEWER, runbook("mine", "Mine")).replace("Mine", "Evil"));
    TasukiConfiguration configuration = bundled();
    assertThatThrownBy(() -> LibraryRunbooks.load(configuration, NEVER))
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(e.error()).isEqualTo(RunbookError.BUNDLE_REFUSED));
  }

  @Test
  void foldersInProductionAreWarnedAboutOnceAndElsewhereNot() throws IOException {
    Files.writeString(folder.resolve("mine.yaml"), runbook("mine", "Mine"));
    try (LibraryRunbooks runbooks =
        LibraryRunbooks.load(
            configuration(
                "runbooks: [.]\nshipped: []\nclusters: { a: { environment: development } }\n"),
            NEVER)) {
      assertThat(runbooks.get("mine").origin()).isEmpty();
      assertThat(warnings()).isEmpty();
    }
    try (LibraryRunbooks runbooks =
        LibraryRunbooks.load(
            configuration("runbooks: [.]\nshipped: []\nclusters: { a: {} }\n"), NEVER)) {
      assertThat(runbooks.find("mine")).isPresent();
      assertThat(warnings())
          .singleElement()
          .satisfies(line -> assertThat(line).contains("tasuki bundle FOLDER", "bundle: FILE"));
    }
  }
}
