package dev.tasuki.sandbox.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PythonProgramTest {
  private static final Path CHECKOUT = Path.of("..");

  @TempDir Path folder;

  private Path python(String version) throws IOException {
    Path file = Files.writeString(folder.resolve("python3"), "#!/bin/sh\necho Python " + version);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.9.6", "3.14.8"})
  void anOldPythonIsNamedBeforeAnythingIsInstalled(String version) throws IOException {
    Path python = python(version);
    ToolsCache cache =
        new ToolsCache(
            CHECKOUT,
            Map.of("PATH", folder.toString(), "XDG_CACHE_HOME", folder.toString()),
            _ -> {},
            Locale.ENGLISH);

    assertThatThrownBy(cache::fetch)
        .hasMessageContainingAll(python + " is Python " + version, "3.15 or newer");
    assertThat(folder.resolve("tasuki/tools")).isDirectoryNotContaining(Files::isDirectory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.15.0", "3.16.0rc1"})
  void aRecentPythonIsUsed(String version) throws IOException {
    assertThat(python(version)).isEqualTo(PythonProgram.on(folder.toString()));
  }

  @Test
  void thePagesNameTheVersionForWhichThePackagesArePinned() {
    assertThat(CHECKOUT.resolve(".python-version")).hasContent(PythonProgram.OLDEST);
    assertThat(CHECKOUT.resolve("tools/programs/moto/requirements.txt"))
        .content()
        .contains("--python-version " + PythonProgram.OLDEST);
    for (String file :
        List.of(
            "README.md",
            "README.ja.md",
            "docs/start/scenarios.md",
            "dist/src/main/archive/README.md")) {
      assertThat(CHECKOUT.resolve(file)).content().contains("Python " + PythonProgram.OLDEST);
    }
  }
}
