package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalSettingsTest {
  private final Path file;

  JournalSettingsTest(@TempDir Path folder) {
    file = folder.resolve("tasuki.yml");
  }

  private Loaded read(String text) throws IOException {
    return ConfigurationReader.read(Files.writeString(file, text), new TreeMap<>());
  }

  @Test
  void runsWaitForTheJournalUnlessTheFileSaysOtherwise() throws IOException {
    assertThat(read("").configuration().orElseThrow().journal()).isEmpty();
    assertThat(
            read("journal: { folder: j }")
                .configuration()
                .orElseThrow()
                .journal()
                .orElseThrow()
                .holds())
        .isTrue();
    assertThat(
            read("journal: { folder: j, when-away: go-on }")
                .configuration()
                .orElseThrow()
                .journal()
                .orElseThrow()
                .holds())
        .isFalse();
  }

  @Test
  void theSpoolLiesInThePayloadStoreUnlessTheFileNamesAnother() throws IOException {
    assertThat(spool("journal: { folder: j }")).isEmpty();
    assertThat(spool("evidence: { folder: e }\njournal: { folder: j }"))
        .contains(file.resolveSibling("e/journal-spool"));
    assertThat(spool("evidence: { folder: e }\njournal: { folder: j, spool: s }"))
        .contains(file.resolveSibling("s"));
  }

  private Optional<Path> spool(String text) throws IOException {
    return read(text).configuration().orElseThrow().journal().orElseThrow().spool();
  }

  @Test
  void noStoreAStartersKeyAndAPasswordInTheUrlAreRefused() throws IOException {
    assertThat(read("journal: {}").text()).contains("exactly one store");
    String key = "verifying: [{ id: a, public: \"" + SigningKeys.make("a").publicText() + "\" }]";
    assertThat(read("keys: { %1$s }\njournal: { folder: j, %1$s }".formatted(key)).text())
        .contains("cannot be a starter's");
    assertThat(
            read("journal: { postgresql: { url: \"jdbc:postgresql://db/j?password=hunter2\", user: a, password: \"env:A\" } }")
                .text())
        .contains("holds a password")
        .doesNotContain("hunter2");
  }
}
