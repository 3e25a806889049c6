package dev.tasuki.catalogue.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scripts with each shell that a host may have as sh, if this machine has it. */
final class StrictScriptTest {
  private static final List<String> SHELLS =
      Stream.of("/bin/sh", "/bin/bash --posix", "/bin/busybox sh")
          .filter(shell -> Files.exists(Path.of(shell.replaceFirst(" .*", ""))))
          .toList();

  private final Path folder;

  StrictScriptTest(@TempDir Path folder) {
    this.folder = folder;
  }

  static Stream<String> cases() {
    String all = ResourceText.of(StrictScriptTest.class, "/script/strict-scripts.txt");
    return Stream.of(all.split("(?m)^= ", -1)).skip(1);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aScriptStopsAtItsFirstFailedCommandAndAtNothingElse(String written) throws IOException {
    List<String> parts = List.of(written.split("[ \n]", 2)[1].split("\n", 2));
    String script = parts.getLast();

    assertThat(StrictScript.differs(script)).isEqualTo(written.startsWith("differs"));
    for (String shell : SHELLS) {
      assertThat(run(shell, StrictScript.ofStep(script, List.of(0L))))
          .as("%s: %s", shell, script)
          .isEqualTo(parts.getFirst());
    }
  }

  @Test
  void aListedExitCodeCountsOnlyFromTheLastCommandOrFromExit() throws IOException {
    List<Long> listed = List.of(0L, 1L);

    assertThat(run("sh", StrictScript.ofStep("false\necho a", listed))).isEqualTo("255");
    assertThat(run("sh", StrictScript.ofStep("f() { false; :; }\nf", listed))).isEqualTo("255");
    assertThat(run("sh", StrictScript.ofStep("echo a\nfalse", listed))).isEqualTo("1 a");
    assertThat(run("sh", StrictScript.ofStep("false || exit 1\nfalse | cat", listed)))
        .isEqualTo("1");
    assertThat(
            run("sh", StrictScript.ofStep("false\n:", LongStream.range(0, 256).boxed().toList())))
        .isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"echo 'a", "echo \"a", "echo $(a", "if a; then b", "a; fi", "a |", "a ) b"})
  void whatCannotBeFollowedIsNeverRunUnchecked(String script) {
    assertThat(StrictScript.differs(script)).isTrue();
    assertThatThrownBy(() -> StrictScript.ofStep(script, List.of(0L)))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining("#!/bin/bash");
  }

  @Test
  void nestingHasALimit() {
    assertThat(StrictScript.canFollow("{ ".repeat(30_000))).isFalse();
    assertThat(StrictScript.canFollow("$(".repeat(30_000))).isFalse();
  }

  /** Returns the exit code and the words that the script has printed. */
  private String run(String shell, String script) throws IOException {
    Files.writeString(folder.resolve("script"), script);
    Process process =
        new ProcessBuilder((shell + " script").split(" ", -1))
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return (process.onExit().join().exitValue() + " " + output).replaceAll("\\s+", " ").strip();
  }
}
