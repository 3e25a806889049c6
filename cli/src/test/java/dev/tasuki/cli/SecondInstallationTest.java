package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which token commands send on a machine where {@code tasuki init} has run in two folders. */
final class SecondInstallationTest {
  @TempDir private Path home;
  @AutoClose private final RecordingStarter starter = new RecordingStarter();
  private final Map<String, String> environment = new TreeMap<>();

  @BeforeEach
  void installTwice() {
    environment.putAll(starter.environment());
    environment.remove("TASUKI_TOKEN");
    environment.put("HOME", home.toString());
    for (String folder : List.of("first", "second")) {
      enter(folder);
      assertThat(run("init", "--yes", "--no-cluster", "--user=aiko").code).isZero();
    }
  }

  private void enter(String folder) {
    environment.put("TASUKI_CONFIG", home.resolve(folder + "/tasuki.yml").toString());
  }

  private CommandRun run(String... words) {
    return CommandRun.of(environment, words);
  }

  @Test
  void eachFolderUsesItsOwnToken() throws IOException {
    starter.answer("GET /api/v1/runs", 200, "[]");
    for (String folder : List.of("first", "second")) {
      enter(folder);
      assertThat(run("runs").code).isZero();
      assertThat(starter.requests.getLast().authorization())
          .isEqualTo(
              "Bearer " + Files.readString(home.resolve(folder + "/secrets/aiko.token")).strip());
    }
  }

  @Test
  void aServerOnAnotherMachineDoesNotGetTheTokenOfTheFolder() throws IOException {
    Files.delete(home.resolve(".config/tasuki/credentials"));

    CommandRun run = run("runs", "--server", "https://tasuki.invalid");

    assertThat(run.err).contains("no token", ".config/tasuki/credentials");
  }

  @Test
  void aRefusalSaysWhereTheTokenCameFrom() {
    starter.answer(
        "GET /api/v1/runs",
        401,
        Map.of("status", 401, "code", "TSK310", "title", "Unknown", "detail", "nobody's"));
    Path named = home.resolve("first/secrets/aiko.token");

    assertThat(run("runs").err)
        .contains("came from " + home.resolve("second/secrets/credentials"), "--credentials")
        .doesNotContain("tsk_");
    assertThat(run("runs", "--credentials", named.toString()).err).contains("came from " + named);
    environment.put("TASUKI_TOKEN", "t0ken");
    assertThat(run("runs").err).contains("came from TASUKI_TOKEN");
  }
}
