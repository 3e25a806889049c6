package dev.tasuki.activities.tests.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.script.run.ScriptFolders;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.yaml.PackedFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The folders that runbooks take from commits. */
class CommitFoldersIT {
  @AutoClose private static final GitHosts HOSTS = new GitHosts();
  private static final ScriptFolder CHOSEN = new ScriptFolder("infra", 0, "", "deploy", "", "at");

  @AutoClose private final GitFixture on = HOSTS.on(LongSuite.isRunning() ? "gitea" : "github");
  private final FileStore store;
  private final String first = on.team.commit("main", "Add", Map.of("infra/設定.tf", "one\r\n"));

  CommitFoldersIT(@TempDir Path folder) {
    store = new FileStore(Optional.of(new PayloadFolder(folder)), Optional::empty);
  }

  private ScriptFolders folders() {
    return new ScriptFolders(store, on.repositories()::named);
  }

  @Test
  void aRunKeepsItsCommitWhenTheBranchMovesAndTheWorkerIsReplaced() {
    String digest = folders().digest(CHOSEN, new Started("1", "main"));
    String second = on.team.commit("main", "Edit", Map.of("infra/設定.tf", "two"));
    on.restartWorker();

    assertThat(folders().bound(CHOSEN, new Started("1", "main")))
        .extracting(BoundPart::value)
        .containsExactly(first);
    assertThat(folders().bound(CHOSEN, new Started("2", "main")))
        .extracting(BoundPart::value)
        .containsExactly(second);
    on.restartWorker();
    assertThat(folders().digest(CHOSEN, new Started("3", first))).isEqualTo(digest);
    assertThat(store.folder(digest).orElseThrow().items())
        .containsExactly(new PackedFolder.Item(PackedFolder.Kind.FILE, "設定.tf", "b25lDQo="));
  }

  @ParameterizedTest
  @CsvSource({
    "infra, absent, full id",
    "infra, 0123456789012345678901234567890123456789, full id",
    "infra/absent, main, no folder has this path",
    "apps/shop-admin, main, read-paths",
    "., main, read-paths"
  })
  void whatIsMissingOrNotDeclaredIsRefused(String path, String revision, String why) {
    ScriptFolder folder = new ScriptFolder(path, 0, "", "deploy", revision, "");
    assertThatThrownBy(() -> folders().digest(folder, new Started("1", "")))
        .hasMessageContaining(why);
  }

  private record Started(String run, String revision) implements Attempt {
    @Override
    public ActionCall call() {
      return new ActionCall(
          new TreeMap<>(),
          Target.none(),
          new RunReference(run, run, "apply"),
          Mode.EXECUTE,
          "plan",
          1,
          1,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          new Lineage(Optional.empty(), Instant.EPOCH),
          List.of());
    }

    @Override
    public Proven proven() {
      return new Proven(
          false,
          "aiko",
          List.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List::of,
          Map.of("at", revision));
    }

    @Override
    public void fence() {}

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {}
  }
}
