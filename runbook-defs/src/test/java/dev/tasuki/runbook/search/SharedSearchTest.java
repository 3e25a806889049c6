package dev.tasuki.runbook.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedSearchTest {
  private static final String SETTINGS =
      """
      runbooks: [.]
      shipped: [SHIPPED]
      people:
        members: { aiko: {}, ben: {} }
        groups: { "@sre": [aiko, ben] }
      policy: { gates: [{ approvers: ["@sre"] }] }
      """;
  private static final String RUNBOOK =
      """
      runbook: own
      title: TITLE
      category: node
      owner: "@sre"
      target: cluster
      steps: [{ id: api, action: kubernetes.health }]
      """;

  private final SharedSearch shared = new SharedSearch();
  @TempDir Path folder;

  private TasukiConfiguration install(String title, String shipped) throws IOException {
    Files.writeString(folder.resolve("own.yaml"), RUNBOOK.replace("TITLE", title));
    Path file =
        Files.writeString(folder.resolve("tasuki.yml"), SETTINGS.replace("SHIPPED", shipped));
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }

  private List<CheckedRunbook> find(String word, TasukiConfiguration configuration) {
    return shared
        .of(RunbookFiles.read(configuration), configuration)
        .rank(List.of(), "", word)
        .stream()
        .map(RunbookSearch.Ranked::runbook)
        .toList();
  }

  @Test
  void aLibraryWithTheSameFilesAndSettingsIsNotLoadedAgain() throws IOException {
    TasukiConfiguration ofStarter = install("Zebra", "");
    RunbookFiles files = RunbookFiles.read(ofStarter);
    Library loaded = Library.load(files, ofStarter);
    shared.offer(files, Library.basis(ofStarter), loaded);

    assertThat(find("zebra", install("Zebra", "")))
        .singleElement()
        .isSameAs(loaded.find("own").orElseThrow());
  }

  @Test
  void anEditedFileAndAChangedSettingAreFollowed() throws IOException {
    assertThat(find("retire", install("Zebra", ""))).isEmpty();
    assertThat(find("retire", install("Retire", ""))).hasSize(1);
    assertThat(find("retire", install("Retire", "node-retire"))).hasSize(2);
  }
}
