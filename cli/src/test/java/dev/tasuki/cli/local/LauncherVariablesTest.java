package dev.tasuki.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.local.LauncherVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the launcher of the archive, with a Java that prints its environment. */
final class LauncherVariablesTest {
  private static final Path ARCHIVE = Path.of("../dist/src/main/archive");
  private static final Pattern ASSIGNED =
      Pattern.compile("(?<=\\s)[a-z][a-z_]*(?==)|(?<=for |read -r )[a-z][a-z_]*");

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "LC_ALL,C",
    "LC_ALL,''",
    "LC_CTYPE,POSIX",
    "LC_MESSAGES,C",
    "LC_ALL,xx_XX.UTF-8",
    "LANG,C.UTF-8"
  })
  void whateverTheLauncherAssignsIsRestored(String name, String value) throws IOException {
    Map<String, String> typed = new TreeMap<>(Map.of("PATH", "/usr/bin:/bin", name, value));
    for (String file : List.of("bin/tasuki", "lib/java.sh")) {
      String text = Files.readString(ARCHIVE.resolve(file));
      write(file, text);
      ASSIGNED.matcher(text).results().forEach(it -> typed.put(it.group(), "the user's $own"));
    }
    write("lib/cli.classpath", "lib/a.jar\n");
    write("runtime/bin/java", "#!/bin/sh\nexec env\n");
    ProcessBuilder launcher =
        new ProcessBuilder("sh", folder.resolve("bin/tasuki").toString(), "run");
    launcher.environment().clear();
    launcher.environment().putAll(typed);

    Map<String, String> seen = new TreeMap<>();
    new String(launcher.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(pair -> seen.put(pair[0], pair[1]));
    LauncherVariables.restore(seen);

    seen.keySet().removeAll(List.of("PWD", "SHLVL", "_"));
    assertThat(seen).containsKey("version").isEqualTo(typed);
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
  }
}
