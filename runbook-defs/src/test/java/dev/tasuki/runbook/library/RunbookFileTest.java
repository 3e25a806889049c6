package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunbookFileTest {
  private static final String RUNBOOK =
      """
      runbook: look
      title: Look around
      category: pod
      owner: "@sre"
      target: none
      steps:
        - { id: files, run: list-files }
      """;
  private static final String BLOCK =
      """
      block: list-files
      title: List the files
      steps:
        - id: list
          action: script.read
          with: { runner: local, file: scripts/list.sh }
      """;

  @TempDir Path folder;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    return Files.writeString(folder.resolve(name), text);
  }

  private RunbookFile read(Path file) throws IOException {
    Path settings = write("tasuki.yml", "runbooks: [team]\n");
    return RunbookFile.of(
        SourceText.read(file, new Problems()).orElseThrow(),
        ConfigurationReader.read(settings, new TreeMap<>()).configuration().orElseThrow());
  }

  @Test
  void itsCopyGivesTheSameRunbookAndHasNoOther() throws IOException {
    Path file = write("mine/look.yaml", "\uFEFF" + RUNBOOK.replace("\n", "\r\n"));
    write("mine/look.ja.yaml", "texts: ja\ntitle: 見回る\n");
    write("mine/look-old.yaml", RUNBOOK.replace("Look around", "An old copy"));
    write("mine/broken.yaml", "runbook: broken\nsteps: [");
    write("mine/deployment.yaml", "apiVersion: apps/v1\nkind: Deployment\n");
    write("mine/list-files.yaml", BLOCK);
    write("mine/scripts/list.sh", "ls beside\n");
    write("team/list-files.yaml", BLOCK);
    write("team/scripts/list.sh", "ls team\n");

    RunbookFile read = read(file);
    for (Map.Entry<String, String> text : read.copy().entrySet()) {
      write("copy/" + text.getKey(), text.getValue());
    }
    Library copy = Library.load(List.of(folder.resolve("copy")), StandardCatalogue.get());

    assertThat(read.problems()).isEmpty();
    assertThat(read.copy().values()).hasSize(4).contains("ls beside\n");
    assertThat(copy.find("look").orElseThrow().pin("ja"))
        .isEqualTo(read.runbook().orElseThrow().pin("ja"));
    assertThat(copy.find("look").orElseThrow().definition("ja").title()).isEqualTo("見回る");
  }

  @Test
  void aBlockIsAlsoFoundInTheConfiguredFolders() throws IOException {
    Path file = write("mine/look.yaml", RUNBOOK);
    write("team/deep/list-files.yaml", BLOCK);
    assertThat(read(file).runbook()).isEmpty();
    assertThat(read(file).problems())
        .extracting(Problem::message)
        .singleElement()
        .asString()
        .contains("list-files");

    write("team/deep/scripts/list.sh", "ls team\n");
    assertThat(read(file).copy().values()).contains("ls team\n");
  }
}
