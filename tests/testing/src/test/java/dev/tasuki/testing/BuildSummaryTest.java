package dev.tasuki.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Surefire and Failsafe 3.6.1 wrote the reports, whose system properties were removed. */
final class BuildSummaryTest {
  private static final Path UNIT = Path.of("src/test/resources/reports/TEST-SampleTest.xml");
  private static final Path FAILED_SETUP = UNIT.resolveSibling("TEST-ServerIT.xml");

  @TempDir Path folder;

  private static String summary(Path... reports) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new BuildSummaryApplication(new PrintStream(out, true, UTF_8)).print(List.of(reports));
    return out.toString(UTF_8);
  }

  @Test
  void onlyAFailedTestShowsItsLog() throws Exception {
    assertThat(summary(UNIT, FAILED_SETUP))
        .containsSubsequence(
            "FAILED SampleTest fails",
            "still crashing",
            "再起動しました",
            "WARN no answer",
            "FAILED ServerIT",
            "no server",
            "starting the server",
            "1 passed, 2 failed, 1 skipped")
        .doesNotContain("noise of a passing test");
  }

  @Test
  void aLongLogShowsItsEndAndNamesItsFile() throws Exception {
    String report = Files.readString(UNIT).replace("WARN", "first line\n" + "retry\n".repeat(300));
    Path log = Files.createFile(folder.resolve("SampleTest-output.txt"));

    assertThat(summary(Files.writeString(folder.resolve("long.xml"), report)))
        .contains("from line 103", "no answer", log.toString())
        .doesNotContain("first line");
  }

  @Test
  void itReadsOnlyTheReportsOfThisBuildAndShowsTheirCpuTime() throws Exception {
    Files.writeString(folder.resolve("pom.xml"), "<module>libs/a</module>\n<module>b</module>");
    Path reports = Files.createDirectories(folder.resolve("libs/a/target/surefire-reports"));
    Path fresh = Files.copy(UNIT, reports.resolve(UNIT.getFileName()));
    Path old = Files.copy(FAILED_SETUP, reports.resolve(FAILED_SETUP.getFileName()));
    Files.setLastModifiedTime(old, FileTime.fromMillis(1_000));
    Path times = Files.createDirectory(reports.resolveSibling("cpu-seconds"));
    Files.writeString(times.resolve("SampleTest"), "42.5\n");

    assertThat(BuildSummaryApplication.reports(folder, Instant.ofEpochSecond(2)))
        .containsExactly(fresh);
    assertThat(summary(fresh)).containsPattern("42.5 +\\S+  SampleTest");
  }

  @Test
  void aTruncatedReportIsNamedAndHidesNoOther() throws Exception {
    assertThat(summary(Files.writeString(folder.resolve("cut.xml"), "<testsuite"), UNIT))
        .contains("cut.xml are not counted", "FAILED SampleTest fails");
  }

  @Test
  void itCompilesOnTheOldestJavaThatMavenMayRunOn() {
    String source = "src/main/java/dev/tasuki/testing/BuildSummaryApplication.java";
    String[] arguments = {
      "--release", "17", "-cp", folder.toString(), "-d", folder.toString(), source
    };

    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }
}
