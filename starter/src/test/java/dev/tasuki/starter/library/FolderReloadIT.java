package dev.tasuki.starter.library;

import static dev.tasuki.starter.library.TeamFiles.await;
import static dev.tasuki.starter.library.TeamFiles.runbook;
import static dev.tasuki.starter.library.TeamFiles.title;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationWatch;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An edit in a folder goes live by a reload, and by nothing else. */
class FolderReloadIT {
  private static final String FOLDERS = "runbooks: [own]\n";

  @TempDir private Path folder;
  private TasukiConfiguration configuration;

  @BeforeEach
  void writeTheFolder() throws IOException {
    Files.createDirectories(folder.resolve("own/bin"));
    write("a.yaml", runbook("a", "First"));
    write("b.yaml", runbook("b", "Other"));
    write("scripted.yaml", TeamFiles.SCRIPTED);
    write("bin/look.sh", "uptime -p\n");
    configuration = TeamFiles.configuration(folder, FOLDERS);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve("own").resolve(name), text);
  }

  private LibraryRunbooks starter(Optional<Instant> keptSince) {
    return LibraryRunbooks.serving(
        configuration, TeamFiles.SECRETS, Duration.ofMillis(50), keptSince);
  }

  @Test
  void aChangeOfSettingsLoadsNoEditedRunbookOrScript() throws IOException {
    try (LibraryRunbooks runbooks = starter(Optional.empty())) {
      StartableRunbook before = runbooks.get("a");
      write("a.yaml", runbook("a", "Edited"));
      write("bin/look.sh", "reboot\n");
      ConfigurationWatch watch =
          new ConfigurationWatch(
              folder.resolve("tasuki.yml"),
              new TreeMap<>(),
              configuration.live(),
              InstantSource.system());
      var _ = TeamFiles.configuration(folder, FOLDERS + "people: { members: { aiko: {} } }\n");
      await(() -> {
        watch.look();
        return !runbooks.get("a").equals(before);
      });
      assertThat(title(runbooks, "a")).isEqualTo("First");
      assertThat(Json.write(runbooks.get("scripted").pin())).contains("uptime -p");
    }
  }

  @Test
  void aReloadNamesWhatChangedAndReachesTheOtherStarter() throws IOException {
    try (LibraryRunbooks runbooks = starter(Optional.empty());
        LibraryRunbooks other = starter(Optional.empty())) {
      assertThat(other.all()).hasSameSizeAs(runbooks.all());
      assertThat(runbooks.reload("aiko").lines(Locale.ENGLISH))
          .containsExactly("Nothing has changed");
      Files.delete(folder.resolve("own/b.yaml"));
      write("c.yaml", runbook("c", "New"));
      write("bin/look.sh", "uptime -s\n");
      assertThat(runbooks.reload("aiko").lines(Locale.ENGLISH))
          .map(line -> line.replace(folder + "/own/", ""))
          .containsExactly(
              "Added runbooks: c",
              "Changed runbooks: scripted",
              "Removed runbooks: b",
              "Added files: c.yaml",
              "Changed files: bin/look.sh",
              "Removed files: b.yaml");
      await(() -> other.find("c").isPresent());
      assertThat(other.get("scripted").pin()).isEqualTo(runbooks.get("scripted").pin());
    }
  }

  @Test
  void withAnErrorNothingIsReloaded() throws IOException {
    try (LibraryRunbooks runbooks = starter(Optional.empty())) {
      assertThat(title(runbooks, "a")).isEqualTo("First");
      write("a.yaml", runbook("a", "Edited"));
      write("b.yaml", runbook("b", "[Other"));
      assertThatThrownBy(() -> runbooks.reload("aiko"))
          .hasMessageContainingAll("nothing was reloaded", "b.yaml:");
      assertThat(title(runbooks, "a")).isEqualTo("First");
      assertThat(title(runbooks, "b")).isEqualTo("Other");
    }
  }

  @Test
  void aStarterThatTheServerRestartsKeepsItsRunbooksAndANewServerReadsTheFolder()
      throws IOException {
    Optional<Instant> server = Optional.of(Instant.now());
    try (LibraryRunbooks runbooks = starter(server)) {
      assertThat(title(runbooks, "a")).isEqualTo("First");
    }
    write("a.yaml", runbook("a", "Edited"));
    try (LibraryRunbooks runbooks = starter(server)) {
      assertThat(title(runbooks, "a")).isEqualTo("First");
    }
    try (LibraryRunbooks runbooks = starter(Optional.of(Instant.now()))) {
      assertThat(title(runbooks, "a")).isEqualTo("Edited");
    }
  }
}
