package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.values.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The roles that the chart gives where its values name no others. */
class ChartRolesTest {
  private static final Path FILE = HelmChart.CHART.resolve("files").resolve("roles.yaml");
  private static final String HEAD =
      """
      # What node-replace needs, without Karpenter. Written by a test; this writes it anew:
      # mvn -q -pl activities-tests -am test -Dtest=ChartRolesTest -Dsurefire.failIfNoSpecifiedTests=false -Dtasuki.write-docs=true
      """;

  /** An upgrade of the chart must not widen them by itself. */
  static final ClusterRoles DEFAULT =
      ClusterRoles.of(
          Library.load(List.of(), StandardCatalogue.get())
              .find("node-replace")
              .orElseThrow()
              .calls()
              .stream()
              .filter(call -> !call.permissions().toString().contains("karpenter.sh"))
              .toList());

  @Test
  void theyAreWhatNodeReplaceNeedsWithoutKarpenter() throws IOException {
    String expected =
        HEAD
            + YamlWriter.write(ClusterRoles.manifest("tasuki-read", DEFAULT.read()))
            + YamlWriter.write(ClusterRoles.manifest("tasuki-change", DEFAULT.change()));
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(FILE, expected);
    }

    assertThat(Files.exists(FILE) ? Files.readString(FILE) : "")
        .as("%s is stale; its first lines name the command that writes it anew", FILE)
        .isEqualTo(expected);
  }
}
