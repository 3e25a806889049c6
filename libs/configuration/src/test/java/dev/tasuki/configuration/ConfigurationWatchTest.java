package dev.tasuki.configuration;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigurationWatchTest {
  private static final String BOTH =
      """
      language: en
      people:
        members: { aiko: , ben: }
        groups: { "@sre": [aiko, ben] }
      policy:
        may:
          - { verbs: [view], who: ["@sre"] }
      """;
  private static final String WITHOUT_BEN = BOTH.replace(", ben: ", " ").replace(", ben", "");

  private static final String STARTS =
      """
      shipped: [nodes]
      runbook-settings: { node-replace: { triggers: { start: off } } }
      alerts: { main: { source: alertmanager, tokens: [env:TOKEN], targets: [] } }
      """;

  @TempDir Path folder;
  private Path file;
  private TasukiConfiguration configuration;
  private ConfigurationWatch watch;
  private final List<FileState> told = new ArrayList<>();

  /** The layout that a kubelet gives the volume of a ConfigMap. */
  @BeforeEach
  void mount() throws IOException {
    project("..first", BOTH);
    file = Files.createSymbolicLink(folder.resolve("tasuki.yml"), Path.of("..data/tasuki.yml"));
    configuration = ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    configuration.live().onChange(told::add);
    watch =
        new ConfigurationWatch(file, new TreeMap<>(), configuration.live(), InstantSource.system());
  }

  private void project(String name, String text) throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve(name)).resolve("tasuki.yml"), text);
    Path link = Files.createSymbolicLink(folder.resolve("..data_tmp"), Path.of(name));
    Files.move(link, folder.resolve("..data"), ATOMIC_MOVE);
  }

  private FileState settled() {
    watch.look();
    watch.look();
    return configuration.live().state();
  }

  private FileState written(String text) throws IOException {
    Files.writeString(file, text);
    return settled();
  }

  @Test
  void aConfigMapThatSwapsItsLinkIsReloadedOnce() throws IOException {
    project("..second", WITHOUT_BEN);

    assertThat(settled().inForce()).isEqualTo(Json.digestOfText(WITHOUT_BEN));
    assertThat(settled().needsRestart()).isEmpty();
    assertThat(configuration.people().members()).containsOnlyKeys("aiko");
    assertThat(told).hasSize(1);
  }

  @Test
  void aRunnerIsAddedAndNarrowedWithoutARestart() throws IOException {
    String runner =
        """
        runners:
          hosts:
            ssh: { hosts: [app-1], known-hosts: known_hosts }
            identities: { deploy: { user: deploy, key: env:KEY } }
            runbooks: [tidy, restart]
        """;

    assertThat(written(BOTH + runner).needsRestart()).isEmpty();
    assertThat(written(BOTH + runner.replace("tidy, ", "")).refused()).isEmpty();
    assertThat(configuration.runners().values())
        .flatExtracting(Runner::runbooks)
        .containsExactly("restart");
  }

  @Test
  void aFileThatIsRenamedIntoPlaceMayDropASection() throws IOException {
    String text = BOTH.substring(0, BOTH.indexOf("policy"));
    Files.move(Files.writeString(folder.resolve("new"), text), file, ATOMIC_MOVE);

    assertThat(settled().refused()).isEmpty();
    assertThat(configuration.policy().may()).isEmpty();
  }

  @Test
  void aFileIsNotReadWhileItGrows() throws IOException {
    for (int length = 0; length <= WITHOUT_BEN.length(); length++) {
      Files.writeString(file, WITHOUT_BEN.substring(0, length));
      watch.look();
    }
    assertThat(told).isEmpty();

    watch.look();
    assertThat(configuration.people().members()).containsOnlyKeys("aiko");
  }

  @Test
  void noFirstPartOfThisFileComesIntoForceHoweverLongItStays() throws IOException {
    String cutBeforeItsRule = WITHOUT_BEN.substring(0, WITHOUT_BEN.indexOf("    - "));
    for (int length = 0; length < WITHOUT_BEN.length(); length++) {
      assertThat(written(WITHOUT_BEN.substring(0, length)).refused()).as("%d", length).isPresent();
    }
    assertThat(written(cutBeforeItsRule).inForce()).isEqualTo(Json.digestOfText(BOTH));
  }

  @Test
  void ofABadFileOnlyTheRemovalsCountUntilItIsCorrected() throws IOException {
    FileState refused =
        written(BOTH.replace(", ben: ", ", chie: ").replace("[view]", "[view, execute]"));

    assertThat(refused.refused().orElseThrow()).startsWith("line 4: \"ben\" is no member");
    assertThat(configuration.people().members()).containsOnlyKeys("aiko");
    assertThat(configuration.people().membersOf("@sre", Instant.now())).containsExactly("aiko");
    assertThat(configuration.policy().may().getFirst().verbs()).containsExactly("view");
    assertThat(written(BOTH).refused()).isEmpty();
    assertThat(configuration.people().members()).containsOnlyKeys("aiko", "ben");
  }

  @Test
  void aPlaceInAGroupIsLostBesideAnotherMistake() throws IOException {
    assertThat(written(BOTH.replace("[aiko, ben]", "[aiko]") + "polcy: {}\n").refused())
        .isPresent();
    assertThat(configuration.people().members()).containsOnlyKeys("aiko", "ben");
    assertThat(configuration.people().membersOf("@sre", Instant.now())).containsExactly("aiko");
  }

  @Test
  void aMisspeltSectionLocksNobodyOut() throws IOException {
    assertThat(written(BOTH.replace("members:", "membres:")).refused()).isPresent();
    assertThat(configuration.people().members()).containsOnlyKeys("aiko", "ben");
  }

  @Test
  void aFileThatIsGoneChangesNothing() throws IOException {
    Files.delete(file);

    assertThat(settled().refused().orElseThrow()).contains("there is no file");
    assertThat(configuration.people().members()).hasSize(2);
  }

  @Test
  void aSectionThatNeedsARestartIsNamedUntilItIsAsAtTheStart() throws IOException {
    assertThat(written(WITHOUT_BEN.replace("language: en", "language: ja")).needsRestart())
        .containsExactly("language");
    assertThat(configuration.people().members()).containsOnlyKeys("aiko");

    assertThat(written("# a comment\n" + WITHOUT_BEN).needsRestart()).isEmpty();
  }

  @Test
  void incidentsPageAScheduleThatIsAddedAndANewCsirtIsSaidToNeedARestart() throws IOException {
    String added =
        """
          groups: { "@csirt": [ben], "@sre": [ben] }
          on-call:
            incident: { leader: aiko, terms: [{ who: ben, days: [mon], from: 2026-10-01 }] }
        """;

    FileState state = written(BOTH.replaceFirst("  groups.*\n", added));

    assertThat(state.needsRestart()).containsExactly("incidents.csirt");
    assertThat(configuration.incidents().rules().of(IncidentSeverity.SEV1).call())
        .contains("@duty:incident");
  }

  @Test
  void runbooksTheirSettingsAndIntegrationsAreReloaded() throws IOException {
    assertThat(written(BOTH + STARTS).needsRestart()).isEmpty();

    assertThat(configuration.shipped()).contains(List.of("nodes"));
    assertThat(configuration.runbookSettings())
        .extracting(it -> it.runbook().text())
        .containsExactly("node-replace");
    assertThat(configuration.alerts()).containsOnlyKeys("main");
  }

  @Test
  void theyWaitForTheRestartThatANewClusterNeeds() throws IOException {
    String cluster = "clusters: { prod-a: { in-cluster: true, environment: production } }\n";

    FileState state = written(WITHOUT_BEN + cluster + STARTS);

    assertThat(state.needsRestart())
        .containsExactly("clusters", "alerts", "runbook-settings", "shipped");
    assertThat(configuration.alerts()).isEmpty();
    assertThat(configuration.shipped()).isEmpty();
    assertThat(configuration.people().members()).containsOnlyKeys("aiko");
  }

  @Test
  void aRestartedPartGetsWhatWasReloadedButNotWhatWaitsForARestart() throws IOException {
    String accepted = WITHOUT_BEN.replace("language: en", "language: ja");
    written(accepted);
    written(accepted + "freezes: [\n");

    TasukiConfiguration part = restartedPart();

    assertThat(part.people().members()).containsOnlyKeys("aiko");
    assertThat(part.language().getLanguage()).isEqualTo("en");
    assertThat(part.live().state().inForce()).isEqualTo(Json.digestOfText(accepted));
    assertThat(part.live().state().needsRestart()).containsExactly("language");
  }

  @Test
  void aRestartDoesNotBringBackAMemberWhomARefusedFileRemoved() throws IOException {
    written(WITHOUT_BEN + "polcy: {}\n");
    written(WITHOUT_BEN + "freezes: [\n");
    assertThat(restartedPart().people().members()).containsOnlyKeys("aiko");

    written(BOTH);
    assertThat(restartedPart().people().members()).containsOnlyKeys("aiko", "ben");
  }

  private TasukiConfiguration restartedPart() throws IOException {
    Path handed =
        Files.writeString(
            folder.resolve("handed"), Json.write(LastGoodSettings.of(configuration.live())));
    return LastGoodSettings.orFile(
            file,
            new TreeMap<>(Map.of(LastGoodSettings.VARIABLE, handed.toString())),
            Instant.EPOCH)
        .configuration()
        .orElseThrow();
  }
}
