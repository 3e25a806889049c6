package dev.tasuki.activities.gitops.render.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.RenderTools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChartVersionsIT {
  private static final List<String> VERSIONS =
      List.of(
          "0.0.3",
          "0.0.4",
          "0.2.3",
          "0.3.0",
          "1.0.0",
          "1.2.0",
          "1.2.3-rc.2",
          "1.2.3-rc.10",
          "1.2.3",
          "v1.2.9",
          "1.3.0-beta",
          "1.3.0+build.5",
          "1.10.0",
          "2.0.0-alpha",
          "2.0.0",
          "2.4");
  private static final List<String> RANGES =
      List.of(
          "*",
          "x",
          "1",
          "1.x",
          "1.2.*",
          "1.2",
          "1.2.3",
          "=v1.2.3",
          "1.3.0",
          "~1",
          "~1.2",
          "~1.2.3",
          "~>1.2",
          "^1.2",
          "^1.x",
          "^0.2.3",
          "^0.0.3",
          "^0.0",
          "^0",
          ">1",
          ">1.2",
          ">1.2.3",
          ">= 1.2",
          "<1.2",
          "<2",
          "<=1.2",
          "<=1.x",
          "<=1.2.3",
          "!=1.2.3",
          "!=1.x",
          ">=1.0.0, <2.0.0",
          ">=1.0.0 <1.3.0",
          "1.0 - 1.2",
          "^0.2 || ^2",
          ">=1.2.3-0",
          ">=1.2.3-rc.3 <1.2.3",
          "~1.2.3-rc.1",
          ">=0.0.0-0",
          "^1.0.0-0");

  @Test
  void aRangeAllowsWhatHelmAllows(@TempDir Path chart) throws Exception {
    StringBuilder asked = new StringBuilder();
    StringBuilder expected = new StringBuilder();
    for (String range : RANGES) {
      for (String version : VERSIONS) {
        String line = "# " + range + " of " + version + " is ";
        asked.append(line + "{{ semverCompare \"" + range + "\" \"" + version + "\" }}\n");
        expected.append(line + ChartVersions.highest(range, List.of(version)).isPresent() + "\n");
      }
    }
    Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: a, version: 1.0.0}");
    Files.writeString(Files.createDirectory(chart.resolve("templates")).resolve("a.yaml"), asked);

    String answers =
        RenderPrograms.find(RenderTools.fetch())
            .run(RenderProgram.HELM, List.of("template", "."), chart, chart);

    assertThat(expected.toString().lines()).isSubsetOf(answers.lines().toList());
  }

  @Test
  void theHighestVersionIsChosenUnlessOneIsWrittenExactlySo() {
    assertThat(ChartVersions.highest("^1", VERSIONS)).contains("1.10.0");
    assertThat(ChartVersions.highest("", VERSIONS)).contains("2.4");
    assertThat(ChartVersions.highest(">=1.2.3-0 <1.2.3", VERSIONS)).contains("1.2.3-rc.10");
    assertThat(ChartVersions.highest("1.2", List.of("1.2", "1.2.5"))).contains("1.2");
    assertThat(ChartVersions.highest("newest!", VERSIONS)).isEqualTo(Optional.empty());
  }
}
