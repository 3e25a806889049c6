package dev.tasuki.runbook.script;

import static dev.tasuki.runbook.script.ScriptRunbooks.HEAD;
import static dev.tasuki.runbook.script.ScriptRunbooks.check;
import static dev.tasuki.runbook.script.ScriptRunbooks.errors;
import static dev.tasuki.runbook.script.ScriptRunbooks.pinned;
import static dev.tasuki.runbook.script.ScriptRunbooks.reading;
import static dev.tasuki.runbook.script.ScriptRunbooks.scripts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundledFiles;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.values.problem.Problems;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptFilesTest {
  private final Path folder;

  ScriptFilesTest(@TempDir Path temporary) {
    folder = temporary.resolve("runbooks");
  }

  private Path write(String path, String text) throws IOException {
    Path file = folder.resolve(path).normalize();
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }

  private FilesChecker.Checked load() {
    return check(RunbookFolders.read(List.of(folder), new Problems()));
  }

  private Bundle bundle() {
    return Bundle.of(
        "3f2a9c1", Instant.EPOCH, BundledFiles.of(List.of(folder), new Problems()).texts());
  }

  @Test
  void aFileFromWindowsIsPinnedLikeTheSameInlineScript() throws IOException {
    write("a.yaml", reading("file: ./scripts/a.sh"));
    write("scripts/a.sh", "\uFEFF#!/bin/sh\r\necho ${A} 日本語\r\n");
    assertThat(pinned(load()).digest())
        .isEqualTo(pinned(check(reading("script: \"#!/bin/sh\\necho ${A} 日本語\\n\""))).digest());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r", "\r\n"})
  void theLineEndsOfAFileAndOfAnInlineScriptBecomeLf(String end) throws IOException {
    String script = "# it's one\necho 'a' \\\n  b\n";
    String inline =
        "  - id: inline\n    action: script.read\n    with:\n      runner: hosts\n      script: |\n";
    write("a.yaml", (reading("file: a.sh") + inline + script.indent(8)).replace("\n", end));
    write("a.sh", script.replace("\n", end));
    assertThat(scripts(load())).containsExactly(script, script);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#!/bin/sh\rdate\r\n",
        "date\n# it's\recho 'a'\n",
        "echo 'a'\recho 'b'\n",
        "date\r\r\n"
      })
  void aFileWithMixedLineEndsIsRefused(String script) throws IOException {
    write("a.yaml", reading("file: a.sh"));
    write("a.sh", script);
    assertThat(errors(load())).singleElement().asString().contains("carriage return");
  }

  @Test
  void escapedLineEndsAreRefusedUnlessTheInterpreterTakesThem() {
    assertThat(errors(check(reading("script: \"date\\n# a\\rdate\""))))
        .singleElement()
        .asString()
        .contains("line 2 of");
    assertThat(errors(check(reading("script: \"\\uFEFFdate\""))))
        .singleElement()
        .asString()
        .contains("byte order mark");
    assertThat(
            errors(
                check(
                    reading("script: date, probe: \"# a\\rfalse\"")
                        .replace("script.read", "script.run"))))
        .anyMatch(error -> error.contains("line 1 of \"probe\""));
    assertThat(errors(check(reading("interpreter: python3, script: \"pass\\r\\n\"")))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"tr -d '\r'", "# it's data\necho $# | sed \"s/\r//\"\n"})
  void aCarriageReturnInQuotesIsKept(String script) throws IOException {
    write("a.yaml", reading("file: a.sh"));
    write("a.sh", script);
    assertThat(scripts(load())).containsExactly(script);
  }

  @Test
  void aBundleHoldsTheNamedScriptsAndNeverReadsTheDisk() throws IOException {
    write("disk/a.yaml", reading("file: a.sh"));
    write("disk/a.sh", "date");
    write("disk/unused.sh", "date");
    Bundle reviewed = bundle();
    write("disk/a.sh", "uptime");

    assertThat(reviewed.files()).containsOnlyKeys("disk/a.yaml", "disk/a.sh");
    assertThat(scripts(check(reviewed.sources()))).containsExactly("date");
    assertThat(bundle().digest()).isNotEqualTo(reviewed.digest());
  }

  @Test
  void aPathIsRelativeToTheFileInWhichItIsWritten() throws IOException {
    write(
        "shared/frame.yaml",
        """
        skeleton: frame
        steps:
          - { id: first, action: script.read, with: { runner: hosts, file: a.sh } }
          - { id: second, slot: required, action: script.read }
        """);
    write("shared/a.sh", "echo ${SHARED}");
    write(
        "a.yaml",
        HEAD + "extends: frame\nfill: { second: { with: { runner: hosts, file: a.sh } } }");
    write("a.sh", "echo ${OWN}");
    assertThat(scripts(load()))
        .containsExactly("echo ${SHARED}", "echo ${OWN}")
        .isEqualTo(scripts(check(bundle().sources())));
  }

  @Test
  void theLinksOfAMountedConfigMapAreFollowed() throws IOException {
    write("..2026_11_22/a.yaml", reading("file: a.sh"));
    write("..2026_11_22/a.sh", "date");
    Files.createSymbolicLink(folder.resolve("..data"), Path.of("..2026_11_22"));
    for (String name : List.of("a.yaml", "a.sh")) {
      Files.createSymbolicLink(folder.resolve(name), Path.of("..data", name));
    }
    assertThat(scripts(load())).containsExactly("date");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ../outside.sh | not a valid path
          /outside.sh | not a valid path
          .env | not a valid path
          "${params.dir}" | not a valid path
          [a.sh] | not a valid path
          link.sh | leads out of the folder
          tasuki.yml | does not end in
          missing.sh | there is no file
          sub | not a regular file
          sub/empty.sh | is empty
          long.sh | 65536
          sjis.sh | UTF-8
          """)
  void aFileThatCannotBeAScriptGetsOneError(String path, String error) throws IOException {
    write("a.yaml", reading("file: " + path));
    write("sub/empty.sh", "\n");
    write("long.sh", "#".repeat(RunScript.LONGEST + 1));
    Files.writeString(folder.resolve("sjis.sh"), "echo 日本語", Charset.forName("Shift_JIS"));
    Files.createSymbolicLink(folder.resolve("link.sh"), write("../outside.sh", "date"));
    assertThat(errors(load())).singleElement().asString().contains(error);
    assertThat(load().runbooks()).isEmpty();
  }

  @Test
  void aScriptMayHave65536Characters() throws IOException {
    String longest = "#".repeat(65_536);
    write("a.yaml", reading("file: a.sh"));
    write("a.sh", longest);

    assertThat(scripts(load())).containsExactly(longest);
  }

  @Test
  void aWatchNoticesTheNamedScriptsOnly() throws IOException {
    write("a.yaml", reading("file: a.sh"));
    FileWatch watch = new FileWatch(List.of(folder));
    write("report.xml", "<a/>");
    assertThat(watch.changed()).isEmpty();
    Path script = write("a.sh", "date");
    assertThat(watch.changed()).contains(script);
  }
}
