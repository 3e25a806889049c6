package dev.tasuki.e2e.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Release;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that name the version agree, and the notices refuse what may not be bundled. */
final class ReleaseFilesIT {
  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tasuki | version=%s",
        "tests/bench/run | bench-%s.jar",
        "deploy/chart/tasuki/Chart.yaml | version: %s",
        "deploy/chart/tasuki/Chart.yaml | appVersion: %s",
        "deploy/image/Dockerfile | image.version=%s",
        "examples/plugin/pom.xml | <tasuki.version>%s<",
        "tools/programs/lint/pom.xml | <version>%s<"
      })
  void aFileHasTheVersionOfThePom(String file, String form) {
    assertThat(HOME.resolve(file)).content().contains(form.replace("%s", Release.VERSION));
  }

  @Test
  void aTagOfAnotherVersionIsRefused() {
    ProgramOutput said =
        ProgramOutput.of(List.of(HOME + "/tools/release/build", folder.toString(), "v0.0.1"));
    assertThat(said.code()).isEqualTo(2);
    assertThat(said.text()).contains("expected v" + Release.VERSION);
  }

  @ParameterizedTest
  @CsvSource({
    "MIT, META-INF/LICENSE.txt, 0, Copyright of the driver",
    "Apache-2.0, META-INF/NOTICE, 0, Copyright of the driver",
    "MIT, License.class, 1, add the copyright of org.example",
    "GPL-2.0-only, LICENSE, 1, no licence that licences.toml allows"
  })
  void aLibraryNeedsAnAllowedLicenceAndItsCopyright(
      String licence, String entry, int code, String text) throws IOException {
    Path jar = folder.resolve("driver-1.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry(entry));
      zip.write("Copyright of the driver".getBytes(StandardCharsets.UTF_8));
    }
    Path bom =
        Files.writeString(
            folder.resolve("bom.json"),
            """
            {"components": [{"group": "org.example", "name": "driver", "version": "1", "purl": "pkg:maven/org.example/driver@1",
                             "licenses": [{"license": {"id": "%s"}}]}]}
            """
                .formatted(licence));
    Path classPath = Files.writeString(folder.resolve("classpath"), jar.toString());

    ProgramOutput said =
        ProgramOutput.of(
            List.of(
                "python3",
                "-B",
                HOME + "/tools/release/notices.py",
                bom.toString(),
                classPath.toString()));

    assertThat(said.text()).contains(text);
    assertThat(said.code()).isEqualTo(code);
  }

  @Test
  void theWorkflowsPassActionlint() throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                TestTools.fetchActionlint(
                        new ToolsCache(HOME, System.getenv(), System.out::println, Locale.ENGLISH))
                    .toString()));
    try (Stream<Path> workflows = Files.list(HOME.resolve(".github/workflows"))) {
      workflows.forEach(file -> command.add(file.toString()));
    }
    assertThat(ProgramOutput.of(command).ofSuccess()).isEmpty();
  }

  @Test
  void theNightlyWorkflowGetsEveryPartOfTheLongSuite() {
    String script = HOME + "/.ci/long";
    assertThat(Json.read(ProgramOutput.of(List.of(script, "--json")).ofSuccess(), String[].class))
        .containsExactlyElementsOf(
            ProgramOutput.of(List.of(script))
                .ofSuccess()
                .lines()
                .map(part -> part.split(" ", 2)[0])
                .toList());
  }
}
