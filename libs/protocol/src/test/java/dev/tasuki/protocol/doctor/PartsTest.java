package dev.tasuki.protocol.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each part that needs no other system: well, and with what may be wrong with it. */
final class PartsTest {
  private static final Secrets NONE = Secrets.of(Map.of());
  private static final String USER = System.getProperty("user.name", "");

  @TempDir Path folder;

  private static List<String> wrong(List<Diagnosis> found) {
    return found.stream().filter(Diagnosis::wrong).map(Diagnosis::line).toList();
  }

  private Diagnosis store(Path at, String user) {
    return new PayloadCheckup(at, Locale.ENGLISH, user, _ -> user).look().getFirst();
  }

  @Test
  void theSamePayloadStoreShowsTheSameMarkToEverybody() {
    String first = store(folder, USER).text();
    assertThat(first).containsPattern("Its mark is [0-9a-f]{8}:");
    assertThat(store(folder, USER).text()).isEqualTo(first);
  }

  @Test
  void aPayloadStoreThatIsMissingMayBeOneThatIsNotMounted() {
    Diagnosis missing = store(folder.resolve("evidence"), USER);
    assertThat(missing.condition()).isEqualTo(Condition.DEGRADED);
    assertThat(missing.line()).contains("does not exist yet", "tasuki setup", "mount it");
    assertThat(folder.resolve("evidence")).doesNotExist();
  }

  @Test
  void aPayloadStoreThatWasThereAndIsGoneKeepsEverybodyFromWorking() throws IOException {
    Path at = Files.createDirectory(folder.resolve("evidence"));
    PayloadCheckup checkup = new PayloadCheckup(at, Locale.ENGLISH);
    assertThat(checkup.look().getFirst().wrong()).isFalse();
    Files.move(at, folder.resolve("unmounted"));
    assertThat(checkup.look().getFirst().condition()).isEqualTo(Condition.BROKEN);
  }

  @Test
  void aPayloadStoreThatGivesAllFilesOneOwnerIsGoodForAnyUser() {
    PayloadCheckup checkup = new PayloadCheckup(folder, Locale.ENGLISH, "10001", FileUser::in);
    assertThat(checkup.look().getFirst().wrong()).isFalse();
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void aPayloadStoreOfAnotherUserIsToldAndNothingIsWrittenThere() throws IOException {
    assertThat(store(folder, "somebody-else").line()).contains("belongs to", "somebody-else");
    assertThat(folder).isEmptyDirectory();
    Path file = Files.writeString(folder.resolve("file"), "");
    assertThat(store(file, USER).condition()).isEqualTo(Condition.BROKEN);
  }

  @Test
  void anEnvironmentThatNoRuleNamesIsToldByItsName() throws IOException {
    TasukiConfiguration configuration =
        Read.configuration(
            folder,
            """
            clusters: { a: { environment: production }, b: { environment: staging } }
            people: { members: { aiko: {} }, groups: { "@sre": [aiko] } }
            policy:
              gates: [ { environments: [production], approvers: ["@sre"] } ]
              may: [ { verbs: [execute], environments: [production], who: ["@sre"] } ]
            """);
    assertThat(wrong(new PolicyCheckup(configuration, Locale.ENGLISH).look()))
        .hasSize(2)
        .allMatch(line -> line.contains("\"staging\"") && !line.contains("\"production\""))
        .anyMatch(line ->
            line.contains("add to policy.may: - { verbs: [execute], environments: [staging],"));
  }

  @Test
  void aGateRuleForSomeSeveritiesDoesNotCoverOtherRuns() throws IOException {
    String settings =
        """
        clusters: { a: { environment: production } }
        people: { members: { aiko: {} }, groups: { "@sre": [aiko] } }
        policy:
          may: [ { verbs: [execute], who: ["@sre"] } ]
          gates:
            - { severities: [SEV1], approvers: ["@sre"] }
        """;
    TasukiConfiguration alone = Read.configuration(folder, settings);
    assertThat(wrong(new PolicyCheckup(alone, Locale.ENGLISH).look()))
        .singleElement()
        .asString()
        .contains("no rule fits the environment \"production\"");

    TasukiConfiguration complete =
        Read.configuration(folder, settings + "    - { approvers: ['@sre'] }\n");
    assertThat(wrong(new PolicyCheckup(complete, Locale.ENGLISH).look())).isEmpty();
  }

  @Test
  void withOnlyAnOwnApiThePolicyIsCheckedForRunsWithoutATarget() throws IOException {
    TasukiConfiguration configuration =
        Read.configuration(
            folder,
            """
            systems:
              cache:
                kind: http
                url: https://cache.example.com
                requests: [{ method: POST, path: /purge, risk: reversible }]
            """);
    assertThat(wrong(new PolicyCheckup(configuration, Locale.ENGLISH).look()))
        .anyMatch(line -> line.contains("verbs: [execute], environments: [production],"));
  }

  @Test
  void aRunbookWithAnErrorIsLeftOutWithItsFirstErrorAndTheOthersAreLoaded() throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    Files.writeString(runbooks.resolve("bad.yaml"), "runbook: bad\ntitel: x\nsteps: []\n");
    TasukiConfiguration configuration = Read.configuration(folder, "runbooks: [runbooks]\n");
    List<Diagnosis> found = new RunbooksCheckup(configuration, Locale.ENGLISH).look();
    assertThat(found.getFirst().text()).endsWith(" loaded");
    assertThat(wrong(found))
        .singleElement()
        .asString()
        .contains("bad.yaml\" is left out: line ", "tasuki check ");
  }

  @Test
  void aFileThatSilentlyReplacesAShippedGuardIsReported() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("runbooks")).resolve("own.yaml"),
        "guard: nodes-mostly-ready\nsteps: [{ assert: target.name != '', message: No. }]\n");
    TasukiConfiguration configuration =
        Read.configuration(folder, "runbooks: [runbooks]\nshipped: [node-replace]\n");
    assertThat(wrong(new RunbooksCheckup(configuration, Locale.ENGLISH).look()))
        .singleElement()
        .asString()
        .contains("own.yaml: ", "these runbooks: node-replace", "replaces: shipped");
  }

  @Test
  void aKeyThatCannotBeReadOrDoesNotFitKeepsAStarterFromWorking() throws IOException {
    SigningKeys keys = SigningKeys.make("starter-1");
    Path key = folder.resolve("key");
    TasukiConfiguration configuration =
        Read.configuration(
            folder,
            """
            keys:
              signing: { id: starter-1, key: "file:%s" }
              verifying: [ { id: starter-1, public: "%s" } ]
            """
                .formatted(key, keys.publicText()));
    KeysCheckup starter = KeysCheckup.ofStarter(configuration.keys(), NONE, Locale.ENGLISH);
    assertThat(starter.look().getFirst().condition()).isEqualTo(Condition.BROKEN);
    assertThat(starter.look().getFirst().line())
        .contains(key.toString(), "does not exist", "chmod");
    Files.setPosixFilePermissions(
        Files.writeString(key, keys.privateText()), PosixFilePermissions.fromString("rw-------"));
    assertThat(starter.look().getFirst().condition()).isEqualTo(Condition.GOOD);
    assertThat(KeysCheckup.ofWorker(configuration.keys(), Locale.ENGLISH).look().getFirst().text())
        .contains("starter-1");
  }

  @Test
  void anIntegrationWhoseTokenIsNowhereIsTold() throws IOException {
    TasukiConfiguration configuration =
        Read.configuration(
            folder,
            """
            clusters: { a: {} }
            alerts: { main: { source: alertmanager, tokens: [env:MAIN_TOKEN], targets: [a] } }
            """);
    AlertsCheckup checkup =
        new AlertsCheckup(
            configuration.alerts().sequencedValues().getFirst(), NONE, Locale.ENGLISH);
    assertThat(new Checkups(Duration.ofSeconds(30), Locale.ENGLISH).run(List.of(checkup)))
        .singleElement()
        .satisfies(one ->
            assertThat(one.line())
                .startsWith("alerts.main: ")
                .contains("\"MAIN_TOKEN\" that tasuki.yml names is not set"));
  }
}
