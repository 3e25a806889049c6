package dev.tasuki.starter.library;

import static dev.tasuki.starter.library.TeamFiles.await;
import static dev.tasuki.starter.library.TeamFiles.runbook;
import static dev.tasuki.starter.library.TeamFiles.title;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.BranchFiles;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundleFile;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.FolderOnDisk;
import dev.tasuki.values.yaml.PackedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A starter's library follows a branch that the real Git serves. */
class BranchSourceIT {
  private static final String MINE = "runbooks/mine.yaml";

  @TempDir private Path folder;
  private GitServer git;
  private String first;

  @BeforeEach
  void commit() throws IOException {
    git = new GitServer(folder.resolve("checkout"));
    first = git.commit(Map.of(MINE, runbook("mine", "First")));
  }

  @AfterEach
  void stop() {
    git.close();
  }

  private TasukiConfiguration configuration(String keys) throws IOException {
    return TeamFiles.configuration(
        folder,
        """
        runbooks: { repository: team, branch: main, %s }
        systems: { git: { kind: gitea, url: "%s", repositories: { team: { project: acme/runbooks } } } }
        """
            .formatted(keys, git.url()));
  }

  private LibraryRunbooks starter(String keys) throws IOException {
    return LibraryRunbooks.serving(
        configuration(keys), TeamFiles.SECRETS, Duration.ofDays(1), Optional.empty());
  }

  /** It looks only when a test asks for it. */
  private LibraryRunbooks starter() throws IOException {
    return starter("token: \"env:READ\", every: 24h");
  }

  private void assertRefused(LibraryRunbooks runbooks, String... words) throws IOException {
    String commit = git.commit(Map.of("runbooks/other.yaml", runbook("other", "Other")));
    assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContainingAll(words);
    assertThat(runbooks.state().refused().orElseThrow().why().english()).contains(commit);
    assertThat(runbooks.find("other")).isEmpty();
    assertThat(runbooks.get("mine").origin()).contains(first + " of acme/runbooks:main");
  }

  @Test
  void aCommitGoesLiveByItselfWithItsScriptsAndIsRecorded() throws IOException {
    List<RunbookChange> changes = new CopyOnWriteArrayList<>();
    try (LibraryRunbooks runbooks = starter("token: \"env:READ\", every: 1s")) {
      runbooks.onChange(changes::add);
      StartableRunbook held = runbooks.get("mine");
      String second =
          git.commit(
              Map.of(
                  MINE,
                  "\uFEFF" + runbook("mine", "Second").replace("\n", "\r\n"),
                  "runbooks/ホスト/scripted.yaml",
                  TeamFiles.SCRIPTED,
                  "runbooks/ホスト/bin/look.sh",
                  "uptime -p\n",
                  "runbooks/.github/ci.yml",
                  "on: push\n",
                  "deploy/other.yaml",
                  "kind: Pod\n"));
      await(() -> changes.size() == 2);
      assertThat(title(runbooks, "mine")).isEqualTo("Second");
      assertThat(held.definition().title()).isEqualTo("First");
      assertThat(Json.write(runbooks.get("scripted").pin())).contains("uptime -p");
      assertThat(changes.getLast().text())
          .contains("Added runbooks: scripted", "Changed runbooks: mine", second);
    }
  }

  @Test
  void aBrokenCommitChangesNothingAlsoAfterARestartWithoutTheServer() throws IOException {
    try (LibraryRunbooks runbooks = starter()) {
      assertThat(title(runbooks, "mine")).isEqualTo("First");
      Files.writeString(git.file(MINE), runbook("mine", "Second").replace("title", "titel"));
      assertRefused(runbooks, "runbooks/mine.yaml:2", "did you mean \"title\"?");
    }
    git.setDown(true);
    try (LibraryRunbooks runbooks = starter()) {
      assertThat(title(runbooks, "mine")).isEqualTo("First");
      await(() -> runbooks.state().unreadable().isPresent());
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("HTTP 503");
      git.setDown(false);
      git.commit(Map.of(MINE, runbook("mine", "Third")));
      assertThat(runbooks.reload("aiko").runbooks().added()).containsExactly("other");
      assertThat(runbooks.state().problem()).isEmpty();
    }
  }

  @Test
  void aCarriedFolderIsTheSameInTheCommitInACheckoutAndAfterARestart() throws IOException {
    Files.createDirectories(git.file("runbooks/stack"));
    Files.createSymbolicLink(git.file("runbooks/stack/link"), Path.of("site.yml"));
    Path tool = Files.write(git.file("runbooks/stack/道具"), new byte[] {0, -1});
    assertThat(tool.toFile().setExecutable(true)).isTrue();
    git.commit(
        Map.of(
            MINE,
            "runbook: scripted\nfolder: stack\nrunner: hosts\nsteps: [script.read: ls]",
            "runbooks/stack/site.yml",
            "- hosts: all",
            "runbooks/stack/.terraform.lock.hcl",
            ""));
    PackedFolder onDisk = new FolderOnDisk(git.file("runbooks/stack")).packed();
    assertThat(BranchFiles.ofCheckout(git.file(""), configuration("")).folders())
        .containsValue(onDisk);
    for (boolean down : List.of(false, true)) {
      git.setDown(down);
      try (LibraryRunbooks runbooks = starter()) {
        assertThat(runbooks.get("scripted").folders()).containsValue(onDisk);
      }
    }
  }

  @Test
  void aCopyThatSomebodyChangedInTheStoreIsNotLoaded() throws IOException {
    try (LibraryRunbooks runbooks = starter()) {
      assertThat(runbooks.find("mine")).isPresent();
    }
    try (Stream<Path> files = Files.list(folder.resolve("store/runbooks"))) {
      for (Path file : files.toList()) {
        Files.writeString(file, Files.readString(file).replace("First", "Forged"));
      }
    }
    try (LibraryRunbooks runbooks = starter("token: \"env:WRONG\"")) {
      assertThat(runbooks.all()).isEmpty();
      assertThat(runbooks.state().lacksFiles()).isTrue();
      assertThat(runbooks.state().problem().orElseThrow().english())
          .contains("HTTP 401", "runbooks.token")
          .doesNotContain("expired");
    }
  }

  @Test
  void aStarterThatMissedTheLastGoodCommitGetsItFromAnother() throws IOException {
    try (LibraryRunbooks one = starter();
        LibraryRunbooks cutOff = starter("token: \"env:WRONG\", every: 1s")) {
      assertThat(one.find("mine")).isPresent();
      git.commit(Map.of(MINE, runbook("mine", "Second")));
      var _ = one.reload("aiko");
      await(() -> cutOff.state().commit().equals(one.state().commit()));
      assertThat(title(cutOff, "mine")).isEqualTo("Second");
    }
  }

  @Test
  void linksSubmodulesAndMissingOrHugeFilesAreRefusedAsInACheckout() throws IOException {
    try (LibraryRunbooks runbooks = starter()) {
      assertThat(runbooks.find("mine")).isPresent();
      Path link = Files.createSymbolicLink(git.file("runbooks/link.yaml"), Path.of("../outside"));
      assertRefused(runbooks, "runbooks/link.yaml", "symbolic link");
      assertThat(BranchFiles.ofCheckout(git.file(""), configuration("")).problems())
          .singleElement()
          .satisfies(problem -> assertThat(problem.message()).contains("symbolic link"));
      Files.delete(link);

      Files.createDirectory(git.file("runbooks/module"));
      git.git("update-index", "--add", "--cacheinfo", "160000," + first + ",runbooks/module");
      assertRefused(runbooks, "runbooks/module", "submodule");
      Files.delete(git.file("runbooks/module"));

      Files.writeString(git.file("runbooks/scripted.yaml"), TeamFiles.SCRIPTED);
      assertRefused(runbooks, "bin/look.sh");

      byte[] noise = new byte[17 << 20];
      new Random(1).nextBytes(noise);
      git.git("config", "core.compression", "0");
      Files.write(git.file("runbooks/bin/look.sh"), noise);
      assertRefused(runbooks, "too large");

      // A file that no runbook names is not fetched.
      Files.delete(git.file("runbooks/scripted.yaml"));
      git.commit(Map.of());
      assertThat(runbooks.reload("aiko").runbooks().added()).containsExactly("other");

      git.git("mv", "runbooks", "elsewhere");
      git.commit(Map.of());
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("has no \"runbooks\"");
    }
  }

  @Test
  void aShippedIdIsReplacedOnlyWithPermissionWhichCanBeWithdrawn() throws IOException {
    try (LibraryRunbooks runbooks = starter()) {
      assertThat(runbooks.find("mine")).isPresent();
      Path ours = git.file("runbooks/ours.yaml");
      Files.writeString(ours, runbook("\"node-replace\"", "Ours"));
      assertRefused(runbooks, "\"node-replace\" is a shipped id", "runbooks.may-replace");
    }
    try (LibraryRunbooks runbooks = starter("token: \"env:READ\", may-replace: [node-replace]")) {
      var _ = runbooks.reload("aiko");
      assertThat(title(runbooks, "node-replace")).isEqualTo("Ours");
    }
    try (LibraryRunbooks runbooks = starter()) {
      assertThat(runbooks.find("node-replace")).isEmpty();
    }
  }

  @Test
  void whereABundleIsRequiredTheBranchDeliversOnlyThat() throws IOException {
    Bundle bundle =
        Bundle.of(
            "reviewed", Instant.EPOCH, new TreeMap<>(Map.of("a.yaml", runbook("a", "Signed"))));
    String signed = BundleFile.write(bundle, TeamFiles.REVIEWER.signer());
    String commit = git.commit(Map.of("bundle.json", signed));
    try (LibraryRunbooks runbooks = starter("token: \"env:READ\", bundle: bundle.json")) {
      assertThat(runbooks.all()).extracting(it -> it.definition().id()).containsExactly("a");
      assertThat(runbooks.get("a").origin().orElseThrow()).contains("by reviewer-1", commit);
      git.commit(
          Map.of("bundle.json", BundleFile.write(bundle, SigningKeys.make("reviewer-1").signer())));
      assertThatThrownBy(() -> runbooks.reload("aiko")).hasMessageContaining("signature");
      assertThat(runbooks.get("a").origin().orElseThrow()).contains(commit);
    }
  }
}
