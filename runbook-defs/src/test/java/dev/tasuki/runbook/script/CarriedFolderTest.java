package dev.tasuki.runbook.script;

import static dev.tasuki.runbook.script.ScriptRunbooks.check;
import static dev.tasuki.runbook.script.ScriptRunbooks.errors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundledFiles;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCall;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FolderOnDisk;
import dev.tasuki.values.yaml.FolderPacker;
import dev.tasuki.values.yaml.PackedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarriedFolderTest {
  private static final String RUNBOOK =
      """
      runbook: a
      folder: ./stack/
      runner: hosts
      steps:
        - { id: look, script.read: ./look.sh }
      """;

  private final Path folder;

  CarriedFolderTest(@TempDir Path temporary) throws IOException {
    folder = temporary.resolve("runbooks");
    write("a.yaml", RUNBOOK);
    write("stack/look.sh", "date\r\n");
  }

  private Path write(String path, String text) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }

  private FilesChecker.Checked load() {
    return check(RunbookFolders.read(List.of(folder), new Problems()));
  }

  private static PinnedRunbook pinned(FilesChecker.Checked checked) {
    assertThat(errors(checked)).isEmpty();
    return checked.runbooks().firstEntry().getValue().pin();
  }

  private String ungatedDigest() {
    return RunnerCalls.of(pinned(load())).getFirst().ungatedDigest().orElseThrow();
  }

  @Test
  void everyScriptOfTheRunbookAndItsBlocksGetsItUnlessItIsLeftOut() throws IOException {
    write("b.yaml", "block: b\nrunner: hosts\nsteps: [{ id: inBlock, script.read: ls }]");
    write("c.yaml", "block: c\nrunner: hosts\nsteps: [{ id: inOther, script.read: ls }]");
    write(
        "a.yaml",
        RUNBOOK
            + """
              - { id: b, run: b }
              - { id: c, run: c, folder: null }
              - { id: bare, script.read: { script: ls, folder: null } }
              - gate: Go?
                id: all
                steps:
                  - { id: go, script.run: ./go.sh, undo: [{ id: back, script.run: ./back.sh }] }
                  - { id: other, script.run: date, undo: date -u, folder: null }
                finally: [{ id: last, script.run: date }]
            """);

    assertThat(RunnerCalls.of(pinned(load())))
        .filteredOn(call -> call.with().containsKey("folder"))
        .extracting(RunnerCall::step)
        .containsExactlyInAnyOrder("look", "inBlock", "go", "back", "last");
  }

  @Test
  void aPreviewHasTheFolderOfItsScriptAndNeitherCallsAnUnboundFile() throws IOException {
    write(
        "a.yaml",
        RUNBOOK
            + """
              - { id: one, gate: Go, preview: ls, script.run: tofu apply, undo: date }
              - id: two
                gate: Go
                folder: null
                preview: ls
                script.run: tofu apply -input=false "$TASUKI_PREVIEW"
                undo: date
            """);

    List<RunnerCall> calls = RunnerCalls.of(pinned(load()));

    assertThat(calls)
        .filteredOn(call -> call.step().endsWith("Preview"))
        .extracting(call -> call.with().containsKey("folder"))
        .containsExactly(true, false);
    assertThat(calls)
        .flatMap(call ->
            WrittenScript.calledFiles(call.action(), call.with(), _ -> true).orElseThrow().paths())
        .isEmpty();
  }

  @Test
  void itsContentAndModesArePartOfTheDigestsButLocalCachesAreNot() throws IOException {
    String first = ungatedDigest();
    write("stack/.terraform/terraform.tfstate", "{}");
    write("stack/.git/HEAD", "x");
    assertThat(ungatedDigest()).isEqualTo(first);

    write("stack/.terraform.lock.hcl", "");
    String second = ungatedDigest();
    assertThat(folder.resolve("stack/look.sh").toFile().setExecutable(true)).isTrue();

    assertThat(List.of(first, second, ungatedDigest())).doesNotHaveDuplicates();
  }

  @Test
  void theFormOfItsDigestNeverChanges() {
    assertThat(pinned(load()).folders().getFirst().digest())
        .isEqualTo("sha256:0f50c4bb4fc6b8f3db4ec82bc91c33e7b20737fb2a12a815446aba86e97c18a8");
  }

  @Test
  void aBundleAndACopyGiveTheSameRunbookAndLoadNoPlaybook() throws IOException {
    write("stack/site.yml", "- hosts: all");
    write("stack/values.yaml", "test: true");
    write("stack/設定 'x'.txt", "日本語");
    Files.write(folder.resolve("stack/large.bin"), new byte[2 << 20]);
    Files.createSymbolicLink(folder.resolve("stack/link"), Path.of("./site.yml"));
    String digest = pinned(load()).digest();
    RunbookFiles frozen =
        RunbookFiles.of(RunbookFolders.read(List.of(folder), new Problems()), new Problems());
    Bundle bundle =
        Bundle.of(
            "3f2a9c1", Instant.EPOCH, BundledFiles.of(List.of(folder), new Problems()).texts());

    write("stack/site.yml", "- hosts: none");

    assertThat(pinned(check(bundle.sources())).digest()).isEqualTo(digest);
    assertThat(pinned(check(frozen.sources())).digest()).isEqualTo(digest);
    PackedFolder packed = List.copyOf(frozen.folders().values()).getFirst();
    FolderOnDisk copy = new FolderOnDisk(folder.resolveSibling("copy"));
    copy.write(packed);
    assertThat(copy.packed()).isEqualTo(packed);
  }

  @Test
  void aWatchNoticesANewFile() throws IOException {
    FileWatch watch = new FileWatch(List.of(folder));
    write("stack/.terraform/cache", "");
    assertThat(watch.changed()).isEmpty();
    write("stack/modules/main.tf", "");
    assertThat(watch.changed()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"../../a.yaml", "/etc/hostname", "up/../a.yaml"})
  void aLinkThatMayLeaveTheFolderIsRefused(String target) throws IOException {
    Path inner = Files.createDirectory(folder.resolve("stack/inner"));
    Files.createSymbolicLink(inner.resolve("up"), Path.of(".."));
    assertThat(errors(load())).isEmpty();

    Files.createSymbolicLink(inner.resolve("out"), Path.of(target));

    assertThat(errors(load())).singleElement().asString().contains("inner/out", target);
  }

  @ParameterizedTest
  @CsvSource({"terraform.tfstate, 1, is a state", "a\\b, 1, backslash", "z.bin, 3145728, 3 MiB"})
  void aFileThatCannotBeCarriedIsNamed(String name, int size, String why) throws IOException {
    Files.write(folder.resolve("stack").resolve(name), new byte[size]);
    assertThat(errors(load())).singleElement().asString().contains(name, why);
  }

  @Test
  void tooManyFilesAreRefused() throws IOException {
    for (int i = 0; i < FolderPacker.MOST_FILES; i++) {
      Files.createFile(folder.resolve("stack/" + i));
    }
    assertThat(errors(load())).singleElement().asString().contains("more than 2000 files");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ./stack/ | ../stack | not a valid path
          ./stack/ | . | not a valid path
          ./stack/ | absent | absent
          ./stack/ | a.yaml | no folder has
          runbook: | block: | only at the top of a runbook
          id: look | id: look, folder: stack | only at the top of a runbook
          ./look.sh } | ls }LF  - script.read: { script: ls, folder: { digest: y } } | only at the top
          ./stack/ | { repository: r, commit: "v${params.c}" } | exactly one parameter
          ./stack/ | { repository: r, commit: "${params.c}" } | must be a parameter
          ./stack/ | { repository: r, commit: main, path: ../x } | repository's root
          id: look | id: look, folder: null | no script here takes it
          script.read: ./look.sh | gate: Go, script.read: ../x.sh | ../x.sh
          """)
  void aWrongUseIsRefused(String written, String wrong, String why) throws IOException {
    write("a.yaml", RUNBOOK.replace(written, wrong.replace("LF", "\n")));
    assertThat(errors(load())).singleElement().asString().contains(why);
  }
}
