package dev.tasuki.worker.pause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.JournalledSwitches;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.worker.SwitchesDatabase;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.pause.recovery.SwitchesRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TemporalSwitchboardTest {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final SigningKeys JOURNAL_KEYS = SigningKeys.make("journal-1");
  private static final Secrets SECRETS = Secrets.of(Map.of("KEY", JOURNAL_KEYS.privateText()));
  private static final String STORE = "evidence: { folder: evidence }\n";
  private static final String JOURNAL =
      """
      journal:
        folder: journal
        spool: spool
        signing: { id: journal-1, key: "env:KEY" }
        verifying: [{ id: journal-1, public: "%s" }]
      """
          .formatted(JOURNAL_KEYS.publicText());

  private final Path folder;
  private final Instant begun = Instant.now();
  private SwitchesDatabase temporal = new SwitchesDatabase(KEYS.verifier());
  private Journal journal = Journal.NONE;
  private TasukiConfiguration configuration;
  private Replication replication = Replication.NONE;
  private Failover.Fencing fencing = Failover.Fencing.BY_HAND;
  private int clicks;

  TemporalSwitchboardTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    Files.createDirectories(folder.resolve("journal"));
    Files.createDirectories(folder.resolve("evidence"));
    configuration = read("");
  }

  @AfterEach
  void close() {
    journal.close();
    temporal.close();
  }

  private TasukiConfiguration read(String text) throws IOException {
    var loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
  }

  private void configure(String text) throws IOException {
    configuration = read(text);
    journal.close();
    journal = Journals.open("worker", configuration, SECRETS, InstantSource.system());
  }

  private SwitchesRecovery newProcess() {
    // Entries are stored in order, so no copy is still on its way after this one.
    journal.append(JournalEntry.of("session", Instant.now(), "ken", "login", Map.of()));
    InstantSource clock = InstantSource.system();
    return new SwitchesRecovery(
        temporal.client(),
        configuration,
        JournalledSwitches.of(configuration, SECRETS, journal, clock),
        PayloadStores.of(configuration, SECRETS).store(),
        clock);
  }

  /**
   * A worker's view of the board, in a namespace that is replicated as {@link #replication} says.
   */
  private final class Worker {
    private final TemporalSwitchboard source = new TemporalSwitchboard(newProcess());

    Switchboard read() {
      return source.read(replication, fencing);
    }
  }

  private Worker newWorker() {
    return new Worker();
  }

  private void loseDatabase() {
    temporal.close();
    temporal = new SwitchesDatabase(KEYS.verifier());
  }

  private <T extends Record> Signed<T> journalled(T order) {
    Signed<T> signed = KEYS.signer().sign(order);
    journal.append(SignedEntries.sent(signed, KEYS.verifier()).orElseThrow());
    return signed;
  }

  /** An empty name is everything. */
  private Signed<SwitchRecord> order(String name, boolean pause, String person) {
    clicks++;
    return journalled(
        new SwitchRecord(
            name.isEmpty() ? SwitchScope.EVERYTHING : SwitchScope.TARGET,
            name,
            pause,
            new Person(person, List.of()),
            "fire",
            "c" + clicks,
            begun.plusMillis(clicks)));
  }

  private void turn(String name, boolean pause, String person) {
    temporal.switches().update(SwitchesWorkflow.SWITCH, Answer.class, order(name, pause, person));
  }

  private void resumeEverything() {
    turn("", false, "ken");
    turn("", false, "chie");
  }

  private void freeze(String name, boolean declare) {
    clicks++;
    FreezeRecord order =
        new FreezeRecord(
            name,
            declare,
            List.of("prod-a"),
            List.of(),
            Optional.empty(),
            List.of("@csirt"),
            new Person("ken", List.of()),
            "quiet",
            "c" + clicks,
            begun.plusMillis(clicks));
    temporal.switches().update(SwitchesWorkflow.FREEZE, Answer.class, journalled(order));
  }

  private static List<String> stops(Switchboard board) {
    return Stream.concat(
            board.paused().stream().map(pause -> pause.name() + " by " + pause.by()),
            board.freezes().stream().map(freeze -> freeze.body().name()))
        .map(String::strip)
        .toList();
  }

  /** Leaves prod-a paused and the freeze year-end. */
  private void work() {
    turn("prod-a", true, "ken");
    turn("prod-b", true, "ken");
    freeze("year-end", true);
    freeze("audit", true);
    turn("prod-b", false, "ken");
    freeze("audit", false);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aNewInstallationBeginsWithNothingPaused(int stores) throws IOException {
    configure(List.of("", STORE, STORE + JOURNAL).get(stores));
    assertThat(stops(newProcess().board())).isEmpty();
    assertThat(stops(newWorker().read())).isEmpty();
    assertThat(stops(newWorker().read())).isEmpty();
  }

  @Test
  void aTerminatedWorkflowIsRebuiltFromTheJournal() throws IOException {
    configure(STORE + JOURNAL);
    Worker worker = newWorker();
    worker.read();
    work();
    assertThat(stops(worker.read())).containsExactly("prod-a by ken", "year-end");
    temporal.switches().terminate("by mistake");
    assertThat(stops(newProcess().board())).containsExactly("prod-a by ken", "year-end");
    freeze("year-end", false);
    assertThat(stops(worker.read())).containsExactly("prod-a by ken");
  }

  @Test
  void anEmptyDatabaseGetsEveryStopOfTheJournalAndNoResumeThatNeverCounted() throws IOException {
    configure(JOURNAL);
    Worker worker = newWorker();
    worker.read();
    work();
    worker.read();
    turn("", true, "chie");
    var _ = order("prod-a", false, "ken");
    loseDatabase();
    Switchboard rebuilt = newWorker().read();
    assertThat(stops(rebuilt)).containsExactly("prod-a by ken", "by chie", "year-end");
    assertThat(rebuilt.lost()).isFalse();
    resumeEverything();
    assertThat(stops(newWorker().read())).containsExactly("prod-a by ken", "year-end");
  }

  @Test
  void aJournalOfAnEarlierReleaseGivesItsOrdersAndEverythingIsPaused() throws IOException {
    configure(JOURNAL);
    newProcess().ensureOpen();
    work();
    loseDatabase();
    assertThat(stops(newWorker().read())).containsExactly("prod-a by ken", "by tasuki", "year-end");
  }

  @Test
  void aRestoredDatabaseCatchesUpWithTheJournal() throws IOException {
    configure(STORE + JOURNAL);
    Worker worker = newWorker();
    worker.read();
    turn("prod-c", true, "ken");
    freeze("old", true);
    Switchboard backup = worker.read();
    turn("prod-c", false, "ken");
    freeze("old", false);
    work();
    worker.read();
    loseDatabase();
    temporal.restore(backup);
    assertThat(stops(newWorker().read())).containsExactly("prod-a by ken", "year-end");
    assertThat(stops(newWorker().read())).containsExactly("prod-a by ken", "year-end");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void withoutAJournalALostOrRestoredDatabaseIsPausedOnceUntilTwoResume(boolean restored)
      throws IOException {
    configure(STORE);
    Worker worker = newWorker();
    Switchboard backup = worker.read();
    work();
    worker.read();
    loseDatabase();
    if (restored) {
      temporal.restore(backup);
    }
    assertThat(stops(newWorker().read())).containsExactly("by tasuki");
    assertThat(newProcess().board().lost()).isTrue();
    resumeEverything();
    assertThat(stops(newWorker().read())).isEmpty();
  }

  @Test
  void withoutAnyStoreTheTimeOfTheRestorePausesEverythingOnce() throws IOException {
    temporal.restore(Switchboard.empty(begun.minusSeconds(3_600)));
    configure("worker: { restored-at: %s }".formatted(begun.minusSeconds(60)));
    assertThat(stops(newWorker().read())).containsExactly("by tasuki");
    resumeEverything();
    assertThat(stops(newWorker().read())).isEmpty();
  }

  @Test
  void aRunningWorkerGivesBackWhatItKnewWhenAStarterWasFirst() {
    Worker worker = newWorker();
    worker.read();
    work();
    worker.read();
    temporal.switches().terminate("by mistake");
    assertThat(stops(newProcess().board())).containsExactly("by tasuki");
    assertThat(stops(worker.read())).containsExactly("by tasuki", "prod-a by ken", "year-end");
  }

  @Test
  void aCopyThatWasEditedInTheJournalIsNotBelieved() throws IOException {
    configure(STORE + JOURNAL);
    Worker worker = newWorker();
    worker.read();
    work();
    worker.read();
    journal.close();
    journal = Journal.NONE;
    try (Stream<Path> files = Files.walk(folder.resolve("journal"))) {
      for (Path segment : files.filter(Files::isRegularFile).toList()) {
        Files.writeString(segment, Files.readString(segment).replace("prod-a", "prod-x"));
      }
    }
    loseDatabase();
    assertThat(stops(newWorker().read())).containsExactly("by tasuki");
  }

  private void failOver(long version, Duration ago) {
    replication =
        new Replication(
            true,
            version,
            "osaka",
            List.of("tokyo", "osaka"),
            List.of(Instant.EPOCH, begun.minus(ago)));
  }

  private void confirm(long version) {
    clicks++;
    SwitchRecord order =
        new SwitchRecord(
            SwitchScope.EVERYTHING,
            Failover.name(version),
            false,
            new Person("ken", List.of()),
            "",
            "c" + clicks,
            begun.plusMillis(clicks));
    temporal.switches().update(SwitchesWorkflow.SWITCH, Answer.class, journalled(order));
  }

  @Test
  void aFailoverThatHasLostPausesIsConfirmedInOneStep() throws IOException {
    configure(STORE);
    Worker worker = newWorker();
    worker.read();
    turn("prod-c", true, "ken");
    Switchboard replicated = worker.read();
    work();
    worker.read();
    loseDatabase();
    temporal.restore(replicated);
    failOver(2, Duration.ZERO);

    assertThat(stops(newWorker().read())).containsExactly("failover 2 by tasuki", "prod-c by ken");
    assertThatThrownBy(() -> turn("", false, "ken"))
        .rootCause()
        .hasMessageContaining("resume --failover 2");
    confirm(2);
    assertThat(stops(newWorker().read())).containsExactly("prod-c by ken");

    failOver(11, Duration.ZERO);
    assertThat(stops(newWorker().read())).contains("failover 11 by tasuki");
    assertThatThrownBy(() -> confirm(2)).rootCause().hasMessageContaining("resume --failover 11");
  }

  @Test
  void confirmingAFailoverDoesNotLiftTheKillSwitch() {
    Worker worker = newWorker();
    worker.read();
    turn("", true, "chie");
    failOver(2, Duration.ZERO);
    worker.read();

    confirm(2);

    assertThat(stops(worker.read())).containsExactly("by chie");
  }

  @Test
  void aSecondClusterOrAFailoverLongAgoPausesNothing() {
    newWorker().read();

    replication = new Replication(true, 1, "tokyo", List.of("tokyo", "osaka"), List.of(begun));
    assertThat(stops(newWorker().read())).isEmpty();
    failOver(2, Duration.ofDays(2));
    assertThat(stops(newWorker().read())).isEmpty();
  }

  @Test
  void aStandbyThatStartsLateOrWithoutTheBoardStillAsks() throws IOException {
    configure("failover: { cluster: osaka }");
    failOver(2, Duration.ofDays(2));
    fencing = Failover.Fencing.WAITING;
    Worker worker = newWorker();

    assertThat(stops(worker.read())).containsExactly("failover 2 by tasuki");
    confirm(2);
    fencing = Failover.Fencing.DONE;
    assertThat(stops(worker.read())).isEmpty();
    fencing = Failover.Fencing.WAITING;
    assertThat(newWorker().read().failover().orElseThrow().fencing())
        .isEqualTo(Failover.Fencing.DONE);
  }
}
