package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewFromShippedTest {
  @Test
  void aCopyUnderAnotherIdChecksWithItsTestsAndTexts(@TempDir Path folder) {
    CommandRun made =
        CommandRun.of(Map.of(), "new", "ours", "--from", "node-replace", "--folder=" + folder);

    assertThat(made.out).contains("same alerts");
    assertThat(folder.resolve("ours.yaml")).content().contains("runbook: ours\n");
    assertThat(folder.resolve("ours.test.yaml")).content().contains("test: ours\n");
    assertThat(folder.resolve("ours.ja.yaml")).exists();
    assertThat(CommandRun.of(Map.of(), "check", folder.toString()).code).isZero();
  }

  @Test
  void nothingIsWrittenWhenOneOfTheFilesIsThere(@TempDir Path folder) throws IOException {
    Path tests = Files.writeString(folder.resolve("node-replace.test.yaml"), "mine");

    CommandRun run = CommandRun.of(Map.of(), "new", "--from", "node-replace", "--folder=" + folder);

    assertThat(run.err).contains("node-replace.test.yaml", "nothing was written");
    assertThat(folder).isDirectoryNotContaining(file -> !file.equals(tests));
  }

  @Test
  void aMisspelledIdIsAnsweredWithTheNearest() {
    assertThat(CommandRun.of(Map.of(), "new", "--from", "node-replac").err)
        .contains("node-replace");
  }
}
