package dev.tasuki.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.doctor.Diagnosis;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TokenCheckupTest {
  @TempDir private Path home;

  private Optional<String> look(String folder) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Terminal terminal =
        new Terminal(
            nowhere,
            nowhere,
            _ -> Optional.empty(),
            _ -> Optional.empty(),
            false,
            false,
            new TreeMap<>(Map.of("HOME", home.toString())),
            Locale.ENGLISH,
            ZoneOffset.UTC,
            InstantSource.system());
    Path file = home.resolve(folder + "/tasuki.yml");
    return new TokenCheckup(terminal, file, terminal.configuration(file))
        .look()
        .map(Diagnosis::line);
  }

  @Test
  void onlyATokenOfAnotherInstallationIsWarnedOf() throws IOException {
    for (String folder : List.of("first", "second")) {
      String config = "--config=" + home.resolve(folder + "/tasuki.yml");
      var _ =
          CommandRun.of(Map.of("HOME", home.toString()), "init", "--yes", "--no-cluster", config);
      assertThat(look(folder)).isEmpty();
    }

    Files.delete(home.resolve("second/secrets/credentials"));

    assertThat(look("second").orElseThrow())
        .contains(".config/tasuki/credentials", "--credentials");
  }
}
