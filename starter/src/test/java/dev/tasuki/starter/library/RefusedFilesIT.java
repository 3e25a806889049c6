package dev.tasuki.starter.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.configuration.ConfigurationWatch;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundleFile;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Files that {@code tasuki check} refuses replace no good ones, whatever their source is. */
final class RefusedFilesIT {
  private static final String GOOD = "uptime\n";
  private static final String EDITED = GOOD + "# a comment\n";
  private static final String PLAIN = TeamFiles.runbook("mine", "Mine");
  private static final String SCHEDULE =
      "triggers: [{ source: schedule, cron: '0 3 * * *', zone: UTC }]\n";
  private static final String ONLY_AIKO =
      "people: { members: { aiko: {} } }\npolicy: { may: [{ verbs: [diagnose], who: [aiko] }] }\n";
  private static final String FOLDERS = "runbooks: [checkout/runbooks]\n";

  @TempDir private Path folder;
  @AutoClose private GitServer git;

  enum Source {
    FOLDER,
    BUNDLE,
    BRANCH
  }

  @BeforeEach
  void publishGoodFiles() throws IOException {
    git = new GitServer(folder.resolve("checkout"));
    Files.createDirectory(folder.resolve("store"));
    publish(GOOD);
  }

  private void publish(String script) throws IOException {
    Map<String, String> files =
        Map.of("runbooks/scripted.yaml", TeamFiles.SCRIPTED, "runbooks/bin/look.sh", script);
    Bundle bundle = Bundle.of(git.commit(files), Instant.now(), new TreeMap<>(files));
    Path next =
        Files.writeString(
            folder.resolve("next"), BundleFile.write(bundle, TeamFiles.REVIEWER.signer()));
    Files.move(next, folder.resolve("bundle.json"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String digest(String script) {
    return new ScriptCode(script, Optional.empty(), Optional.empty(), List.of(), List.of())
        .digest();
  }

  private TasukiConfiguration listing(Source source, String script) throws IOException {
    String lines =
        switch (source) {
          case FOLDER -> FOLDERS;
          case BUNDLE -> "runbooks: { bundle: bundle.json }\n";
          case BRANCH ->
              """
              runbooks: { repository: team, branch: main, token: "env:READ", every: 1s }
              systems: { git: { kind: gitea, url: "%s", repositories: { team: { project: acme/runbooks } } } }
              """
                  .formatted(git.url());
        };
    return TeamFiles.configuration(
        folder,
        lines,
        text -> text.replace("trust-runbook-authors: true", "ungated: [" + digest(script) + "]"));
  }

  private static LibraryRunbooks starter(TasukiConfiguration configuration) {
    LibraryRunbooks runbooks =
        LibraryRunbooks.serving(
            configuration, TeamFiles.SECRETS, Duration.ofMillis(20), Optional.empty());
    assertThat(runbooks.find("scripted")).isPresent();
    return runbooks;
  }

  private void followSettingsUntil(TasukiConfiguration configuration, BooleanSupplier done) {
    ConfigurationWatch watch =
        new ConfigurationWatch(
            folder.resolve("tasuki.yml"),
            new TreeMap<>(),
            configuration.live(),
            InstantSource.system());
    TeamFiles.await(() -> {
      watch.look();
      return done.getAsBoolean();
    });
  }

  @ParameterizedTest
  @EnumSource
  void anEditedScriptWaitsForItsDigestAlsoAfterARestart(Source source) throws IOException {
    TasukiConfiguration configuration = listing(source, GOOD);
    try (LibraryRunbooks runbooks = starter(configuration)) {
      publish(EDITED);
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining(digest(EDITED));
    }
    try (LibraryRunbooks runbooks = starter(configuration)) {
      TeamFiles.await(() -> runbooks.state().refused().isPresent());
      assertThat(Json.write(runbooks.get("scripted").pin())).doesNotContain("a comment");
      assertThat(runbooks.state().lacksFiles()).isFalse();

      var _ = listing(source, EDITED);
      followSettingsUntil(configuration, () -> runbooks.state().refused().isEmpty());
      assertThat(Json.write(runbooks.get("scripted").pin())).contains("a comment");
      assertThat(runbooks.faults()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void filesThatAreInForceAlreadyStayAndTheirErrorIsReported(Source source) throws IOException {
    starter(listing(source, GOOD)).close();

    try (LibraryRunbooks runbooks = starter(listing(source, EDITED))) {
      assertThat(runbooks.faults()).map(Problem::code).containsExactly(RunbookError.NOT_LISTED);
    }
  }

  @Test
  void aScheduleGoesLiveOnceThePolicyAllowsIt() throws IOException {
    TasukiConfiguration configuration = TeamFiles.configuration(folder, FOLDERS + ONLY_AIKO);
    try (LibraryRunbooks runbooks = starter(configuration)) {
      Files.writeString(git.file("runbooks/mine.yaml"), PLAIN + SCHEDULE);
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("policy.may");

      var _ =
          TeamFiles.configuration(
              folder, FOLDERS + ONLY_AIKO.replace("[aiko]", "['schedule:mine']"));
      followSettingsUntil(configuration, () -> runbooks.find("mine").isPresent());
    }
  }

  @Test
  void aMissingTargetOrRunnerAndABrokenTestAreRefused() throws IOException {
    try (LibraryRunbooks runbooks = starter(listing(Source.FOLDER, GOOD))) {
      Path mine = git.file("runbooks/mine.yaml");
      Files.writeString(mine, PLAIN.replace("none", "account"));
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("account");
      Files.writeString(
          mine, TeamFiles.SCRIPTED.replace("scripted", "mine").replace("hosts", "other"));
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("runners.other");
      Files.writeString(mine, PLAIN);
      Files.writeString(git.file("runbooks/mine.test.yaml"), "test: absent\n");
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("mine.test.yaml");
    }
  }

  @Test
  void aRunbookThatTheSettingsNameCannotBeRemovedButTheirOwnMistakeHoldsNothingBack()
      throws IOException {
    String settings = "runbook-settings: { scripted: {}, misspelt: {} }\n";
    try (LibraryRunbooks runbooks = starter(TeamFiles.configuration(folder, FOLDERS + settings))) {
      Files.writeString(git.file("runbooks/mine.yaml"), PLAIN);
      assertThat(runbooks.reload("aiko").runbooks().added()).containsExactly("mine");
      Files.delete(git.file("runbooks/scripted.yaml"));
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("scripted");
    }
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "'temporal: { database: temporal.db }', 1"})
  void onlySeparateWorkersMayHaveRunnersThatTheStarterLacks(String temporal, int errors)
      throws IOException {
    TasukiConfiguration configuration =
        TeamFiles.configuration(
            folder,
            FOLDERS + temporal,
            text -> text.replaceFirst("(?s)runners:.*authors: true\n", ""));
    CheckedFiles checked = CheckedFiles.of(RunbookFiles.read(configuration), configuration);

    assertThat(checked.faults()).hasSize(1);
    assertThat(checked.errors()).hasSize(errors);
  }
}
