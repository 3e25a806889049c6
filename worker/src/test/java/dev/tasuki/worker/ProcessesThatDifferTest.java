package dev.tasuki.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.plugin.PluginFolder;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.journal.store.SharedJournal;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.PluginsCheckup;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.workflows.namespace.sharing.ProcessReports;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A starter and a worker with real files, stores and keys. DoctorIT covers the way through
 * Temporal.
 */
final class ProcessesThatDifferTest {
  private static final SigningKeys FIRST = SigningKeys.make("starter-1");
  private static final SigningKeys SECOND = SigningKeys.make("starter-2");
  private static final SigningKeys JOURNAL = SigningKeys.make("journal-1");
  private static final SigningKeys OTHER_JOURNAL = SigningKeys.make("journal-2");
  private static final Map<String, String> SECRETS =
      Map.of(
          "S1", FIRST.privateText(),
          "J1", JOURNAL.privateText(),
          "J2", OTHER_JOURNAL.privateText(),
          "H1", HistoryKey.newText(),
          "H2", HistoryKey.newText());
  private static final String HISTORY =
      "  history: { current: h1, known: [{ id: h1, key: 'env:H1' }] }\n";
  private static final String FILE =
      """
      clusters: { prod-a: { environment: production, owner: "@sre" } }
      people:
        members: { aiko: {}, ben: {}, chie: {} }
        groups: { "@sre": [aiko, ben] }
      policy:
        gates: [{ approvers: ["@sre"], number: 1 }]
        may: [{ verbs: [execute], who: ["@sre", chie] }]
      freezes:
        year-end: { from: 2026-12-28T00:00:00Z, until: 2027-01-04T00:00:00Z, reason: holidays }
      evidence: { folder: evidence }
      journal:
        folder: journal
        signing: { id: journal-1, key: 'env:J1' }
        verifying: [%s]
      keys:
        signing: { id: starter-1, key: 'env:S1' }
        verifying: [%s]
      """
              .formatted(listed(JOURNAL), listed(FIRST))
          + HISTORY;

  private final List<String> posted = new ArrayList<>();
  private Instant now = Instant.parse("2026-12-01T00:00:00Z");

  @TempDir Path folder;

  private static String listed(SigningKeys keys) {
    return "{ id: %s, public: '%s' }".formatted(keys.id(), keys.publicText());
  }

  private static String with(String file, String from, String to) {
    assertThat(file).contains(from);
    return file.replace(from, to);
  }

  @BeforeEach
  void makeStores() throws IOException {
    for (String name : List.of("evidence", "journal", "other")) {
      Files.createDirectory(folder.resolve(name));
    }
  }

  private SharingCheckup start(String role, String text) throws IOException {
    Loaded loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve(role + ".yml"), text), new TreeMap<>());
    assertThat(loaded.configuration()).as(loaded.text(Locale.ENGLISH)).isPresent();
    TasukiConfiguration configuration = loaded.configuration().orElseThrow();
    Secrets secrets = Secrets.of(SECRETS);
    if (configuration.journal().stream().allMatch(at -> at.verifying().size() == 1)) {
      Journals.open(role, configuration, secrets, () -> now).close();
    }
    return SharingCheckup.ofProcess(
        new SharingCheckup.Member(
            role,
            "a-very-long-name".repeat(5) + "-host",
            9090,
            role.equals("worker")
                ? PluginsCheckup.ofWorker(configuration, secrets, TreeMap::new, Locale.ENGLISH)
                    ::failing
                : Set::of),
        configuration,
        secrets,
        SharedJournal.of(configuration, secrets),
        PayloadStores.of(configuration, secrets).store(),
        new ProcessReports() {
          @Override
          public List<String> read() {
            return List.copyOf(posted);
          }

          @Override
          public void post(String report) {
            assertThat(report).hasSizeLessThanOrEqualTo(255).doesNotContain(SECRETS.values());
            posted.add(report);
          }
        },
        () -> now);
  }

  /** What each of the two says once both have heard the other's answer. */
  private static List<List<Diagnosis>> settle(SharingCheckup starter, SharingCheckup worker) {
    for (int round = 0; round < 2; round++) {
      var _ = starter.look();
      var _ = worker.look();
    }
    return List.of(starter.look(), worker.look());
  }

  private static void assertAgree(SharingCheckup starter, SharingCheckup worker) {
    assertThat(settle(starter, worker).stream().flatMap(List::stream))
        .allMatch(one -> one.condition() == Diagnosis.Condition.GOOD);
  }

  private static void assertBothName(
      String setting, SharingCheckup starter, SharingCheckup worker) {
    List<List<Diagnosis>> said = settle(starter, worker);
    assertThat(said.getFirst())
        .isNotEmpty()
        .allSatisfy(one ->
            assertThat(one.line()).startsWith(setting + ": ").contains("worker@", "-host:9090"));
    assertThat(said.getLast())
        .isNotEmpty()
        .allSatisfy(one -> assertThat(one.line()).startsWith(setting + ": ").contains("starter@"));
    assertThat(said.stream().flatMap(List::stream)).allMatch(Diagnosis::wrong);
  }

  private void assertNoticedAndCleared(String setting, String starterFile, String workerFile)
      throws IOException {
    SharingCheckup starter = start("starter", starterFile);
    var _ = starter.look();
    assertBothName(setting, starter, start("worker", workerFile));
    assertAgree(starter, start("worker", starterFile));
  }

  @Test
  void bothNameAStoreThatIsNotSharedUntilTheWorkerIsRestartedWithTheRightOne() throws IOException {
    assertNoticedAndCleared("journal", FILE, with(FILE, "folder: journal", "folder: other"));
    assertNoticedAndCleared("journal", FILE, FILE.replaceFirst("journal:\n(  .*\n)+", ""));
    assertNoticedAndCleared(
        "evidence.folder", FILE, with(FILE, "folder: evidence", "folder: other"));
    assertNoticedAndCleared(
        "evidence.folder", FILE, with(FILE, "evidence: { folder: evidence }", ""));
  }

  @Test
  void aCopyOfAStoreIsNotTheStore() throws IOException {
    SharingCheckup starter = start("starter", FILE);
    var _ = starter.look();
    copy("journal");
    copy("evidence");

    assertBothName(
        "journal", starter, start("worker", with(FILE, "folder: journal", "folder: journal-copy")));
    assertBothName(
        "evidence.folder",
        starter,
        start("worker", with(FILE, "folder: evidence", "folder: evidence-copy")));
  }

  private void copy(String name) throws IOException {
    Path from = folder.resolve(name);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(name + "-copy").resolve(from.relativize(file)));
      }
    }
  }

  @Test
  void bothNameARuleThatDiffers() throws IOException {
    assertNoticedAndCleared("people", FILE, with(FILE, "[aiko, ben]", "[aiko, ben, chie]"));
    assertNoticedAndCleared("policy.gates", FILE, with(FILE, "number: 1", "number: 2"));
    assertNoticedAndCleared("policy.may", FILE, with(FILE, ", chie]", "]"));
    assertNoticedAndCleared("freezes", FILE, with(FILE, "2027-01-04", "2027-01-03"));
    assertNoticedAndCleared("clusters", FILE, with(FILE, "production", "staging"));
  }

  private String withJar(String directory, String... contracts) throws IOException {
    PluginJars.ofContracts(folder.resolve(directory).resolve(directory + ".jar"), contracts);
    return FILE + "plugins:\n  folder: " + directory + "\n";
  }

  @Test
  void bothNameAPluginThatDiffersOrIsMissingButNotOneInAnotherFile() throws IOException {
    String first = withJar("v1", PluginJars.contract("flags.set"));
    String second = withJar("v2", PluginJars.contract("flags.set", "\"summary\": \"Newer.\""));
    assertNoticedAndCleared("actions", first, second);
    assertNoticedAndCleared("actions", first, FILE);
    assertAgree(
        start("starter", first),
        start("worker", withJar("copy", PluginJars.contract("flags.set"))));
    String digest = PluginFolder.digest(folder.resolve("v1/v1.jar")).substring(7, 15);
    assertThat(settle(start("starter", first), start("worker", FILE)).getFirst())
        .anyMatch(
            one -> one.text().contains("flags.* is " + digest + " here, but missing on worker@"));
  }

  @Test
  void bothNameAWorkflowThatIsDeclaredDifferently() throws IOException {
    String file =
        FILE
            + "workflows:\n  billing.drain: { namespace: billing, task-queue: ops, type: Drain, risk: disruptive }\n";
    assertNoticedAndCleared("actions", file, with(file, "queue: ops", "queue: other"));
    assertNoticedAndCleared("actions", file, with(file, "disruptive", "reversible"));
  }

  @Test
  void pluginsThatDoNotFitIntoAReportAreStillCompared() throws IOException {
    String[] many =
        IntStream.range(10, 50)
            .mapToObj(number -> PluginJars.contract("team" + number + ".set"))
            .toArray(String[]::new);
    PluginJars.ofContracts(folder.resolve("more/last.jar"), PluginJars.contract("zones.set"));
    assertNoticedAndCleared("actions", withJar("many", many), withJar("more", many));
  }

  @Test
  void theStarterHearsOfAWorkerThatLacksASecretWhichItsPoolNeeds() throws IOException {
    String file =
        withJar("v1", PluginJars.contract("flags.set"))
            + "  flags: { secrets: { token: 'env:UNSET' }, targets: [prod-a] }\n";
    SharingCheckup starter = start("starter", file);
    assertThat(settle(starter, start("worker", file)).getFirst())
        .anyMatch(one -> one.wrong() && one.text().contains("flags.* cannot be loaded on worker@"));
    assertAgree(starter, start("worker", file + "worker: { pools: [other] }\n"));
    assertAgree(starter, start("worker", with(file, "UNSET", "H2")));
  }

  @Test
  void aWorkerThatReportsNoPluginsIsNotTakenToAgree() throws IOException {
    SharingCheckup starter = start("starter", withJar("v1", PluginJars.contract("flags.set")));
    posted.add("tasuki/1 starter@old:9090");
    assertThat(starter.look())
        .anyMatch(one -> one.unanswered() && one.text().contains("not compared with a worker"));
    posted.add("tasuki/1 worker@old:9091");
    assertThat(starter.look())
        .filteredOn(one -> one.part().equals("actions"))
        .singleElement()
        .matches(one -> one.unanswered() && one.text().contains("worker@old:9091"));
  }

  @Test
  void orderCredentialsAndReasonsMayDiffer() throws IOException {
    String other = with(FILE, "[aiko, ben]", "[ben, aiko]");
    other = with(other, "owner:", "context: other, owner:");
    other =
        with(
            other,
            "aiko: {}",
            "aiko: { tokens: [{ hash: 'sha256:%s', expires: 2099-01-01 }] }"
                .formatted("a".repeat(64)));

    assertAgree(start("starter", FILE), start("worker", with(other, "holidays", "closed")));
  }

  @Test
  void bothNameAKeyThatOneUsesAndTheOtherLacks() throws IOException {
    String both = with(FILE, listed(FIRST), listed(FIRST) + ", " + listed(SECOND));
    assertNoticedAndCleared(
        "keys.verifying", with(both, "signing: { id: starter-1", "signing: { id: starter-2"), FILE);
    assertNoticedAndCleared("keys.history", FILE, with(FILE, "env:H1", "env:H2"));
    assertNoticedAndCleared("keys.history", FILE, with(FILE, HISTORY, ""));
    assertNoticedAndCleared(
        "keys.history.required-from",
        with(FILE, "current: h1", "required-from: 2026-01-01T00:00:00Z, current: h1"),
        FILE);
    String twoWriters = with(FILE, listed(JOURNAL), listed(JOURNAL) + ", " + listed(OTHER_JOURNAL));
    assertNoticedAndCleared(
        "journal.verifying",
        with(twoWriters, "journal-1, key: 'env:J1'", "journal-2, key: 'env:J2'"),
        FILE);
  }

  @Test
  void keysThatAreReplacedAsDocumentedRaiseNoAlarm() throws IOException {
    List<String> steps = new ArrayList<>(List.of(FILE));
    steps.add(
        with(
            FILE,
            "current: h1",
            "required-from: 2026-12-02T00:00:00Z, encrypt: true, current: h1"));
    steps.add(with(steps.getLast(), "'env:H1' }", "'env:H1' }, { id: h2, key: 'env:H2' }"));
    steps.add(with(steps.getLast(), "current: h1", "current: h2"));
    steps.add(with(steps.getLast(), "'env:H1'", "'env:H1', retired-from: 2026-12-02T00:00:00Z"));
    steps.add(with(steps.getLast(), listed(FIRST), listed(FIRST) + ", " + listed(SECOND)));
    steps.add(with(steps.getLast(), "signing: { id: starter-1", "signing: { id: starter-2"));
    steps.add(with(steps.getLast(), listed(FIRST) + ", ", ""));
    steps.add(
        with(steps.getLast(), listed(JOURNAL), listed(JOURNAL) + ", " + listed(OTHER_JOURNAL)));
    steps.add(with(steps.getLast(), "journal-1, key: 'env:J1'", "journal-2, key: 'env:J2'"));

    SharingCheckup starter = start("starter", steps.getFirst());
    for (String step : steps) {
      SharingCheckup worker = start("worker", step);
      assertAgree(starter, worker);
      starter = start("starter", step);
      assertAgree(starter, worker);
    }
    now = Instant.parse("2026-12-03T00:00:00Z");
    assertThat(starter.look()).noneMatch(Diagnosis::wrong);
  }

  @Test
  void whatIsNoReportIsIgnoredAndSilenceIsNotAgreement() throws IOException {
    posted.addAll(List.of("4711@old-host", "tasuki-starter", "tasuki/1 \u001b[31m@x:1 p=000000"));

    assertThat(start("starter", FILE).look())
        .extracting(Diagnosis::condition)
        .containsExactly(Diagnosis.Condition.LEFT_OUT);
  }

  @Test
  void aJournalThatCannotBeReadIsNotSaidToDifferOrToAgree() throws IOException {
    SharingCheckup starter = start("starter", FILE);
    SharingCheckup worker = start("worker", FILE);
    assertAgree(starter, worker);
    Files.move(folder.resolve("journal"), folder.resolve("unmounted"));

    assertThat(worker.look())
        .singleElement()
        .satisfies(one -> assertThat(one.line()).contains("journal was not compared"));
  }
}
