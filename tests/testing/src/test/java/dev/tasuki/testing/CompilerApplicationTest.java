package dev.tasuki.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompilerApplicationTest {
  private final ByteArrayOutputStream report = new ByteArrayOutputStream();

  @TempDir private Path folder;

  @Test
  void itPassesIfEveryCompilationDoes() throws IOException {
    assertThat(compile(arguments("First", ""), arguments("Second", ""))).isTrue();
    assertThat(folder.resolve("First.class")).exists();
    assertThat(folder.resolve("Second.class")).exists();
  }

  @Test
  void aFailureIsReportedAndALaterSuccessDoesNotHideIt() throws IOException {
    assertThat(compile(arguments("Broken", "int number = true;"), arguments("Sound", "")))
        .isFalse();
    assertThat(report.toString(UTF_8)).contains("Broken.java:1");
    assertThat(folder.resolve("Sound.class")).exists();
  }

  private String arguments(String type, String body) throws IOException {
    Path source =
        Files.writeString(folder.resolve(type + ".java"), "class " + type + " {" + body + "}");
    return Files.writeString(folder.resolve(type), "-proc:none \"" + source + "\"").toString();
  }

  private boolean compile(String... files) throws IOException {
    return CompilerApplication.compileEach(
        new BufferedReader(new StringReader(String.join("\n", files))),
        new PrintStream(report, true, UTF_8));
  }
}
