package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.kubernetes.fixes.FixTable;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.protocol.policy.WorkloadFixes;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The roles that the chart gives where its values name no others. */
class ChartRolesTest {
  private static final Path FILE = HelmChart.CHART.resolve("files").resolve("roles.yaml");
  private static final String HEAD =
      """
      # What node-replace needs, without Karpenter. Written by a test; this writes it anew:
      # mvn -q -pl tests/activities-tests -am test -Dtest=ChartRolesTest -Dsurefire.failIfNoSpecifiedTests=false -Dtasuki.write-docs=true
      """;

  private static final Library LIBRARY = Library.load(List.of(), StandardCatalogue.get());

  /** An upgrade of the chart must not widen them by itself. */
  static final ClusterRoles DEFAULT =
      ClusterRoles.of(
          LIBRARY.find("node-replace").orElseThrow().calls().stream()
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

  @Test
  void theTrialHasWhatShippedRunbooksNeedAndReadsNoSecretUntilOneIsAllowed() throws IOException {
    Map<String, ClusterRoles> needs = new TreeMap<>();
    LIBRARY.runbooks().forEach((id, runbook) -> needs.put(id, ClusterRoles.of(runbook.calls())));
    needs.values().removeIf(roles -> roles.read().isEmpty());
    List<Permission.Rbac> read =
        ClusterRoles.split(
                needs.values().stream()
                    .flatMap(roles -> roles.read().stream())
                    .filter(rule -> !ClusterRoles.isSensitive(rule))
                    .toList())
            .read();
    String expected =
        needs.entrySet().stream()
            .map(one ->
                "%s: {\"read\": %s, \"change\": %s}"
                    .formatted(
                        Json.write(one.getKey()),
                        rules(
                            one.getValue().read().stream()
                                .filter(ClusterRoles::isSensitive)
                                .toList()),
                        rules(one.getValue().change())))
            .collect(
                Collectors.joining(
                    ",\n",
                    "{\"read\": " + rules(read) + ",\n\"runbooks\": {\n",
                    "\n},\n\"sets\": "
                        + Json.write(Map.of(WorkloadFixes.NAME, WorkloadFixes.RUNBOOKS))
                        + "}\n"));
    Path file = FILE.resolveSibling("trial-rights.json");
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(file, expected);
    }

    assertThat(file).as("write it anew with -Dtasuki.write-docs=true").hasContent(expected);
    assertThat(expected).doesNotContain("services/proxy", "portforward");
    assertThat(read)
        .filteredOn(rule -> !rule.resource().equals("selfsubjectaccessreviews"))
        .flatExtracting(Permission.Rbac::verbs)
        .isSubsetOf("get", "list", "watch");
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/rights/0.4.0.csv", delimiter = '|')
  void aFixOfWorkloadsThatWasAllowedGainsNoRightByAnUpgrade(String id, String released) {
    ClusterRoles roles = ClusterRoles.of(LIBRARY.find(id).orElseThrow().calls());

    assertThat(granted(roles)).isNotEmpty().isSubsetOf(released.split(", ", -1));
  }

  @Test
  void theSetHasEveryRunbookOfTheTableExceptThoseForNodesAndWebhooks() {
    assertThat(FixTable.runbooks())
        .filteredOn(id -> !WorkloadFixes.RUNBOOKS.contains(id))
        .containsExactly(
            "admission-webhook-bypass", "node-load-relieve", "node-replace", "node-retire");
    assertThat(LIBRARY.find(WorkloadFixes.NAME)).isEmpty();
  }

  @Test
  void theInstallPageListsExactlyTheRightsOfTheSet() throws IOException {
    ClusterRoles roles =
        ClusterRoles.of(
            WorkloadFixes.RUNBOOKS.stream()
                .flatMap(id -> LIBRARY.find(id).orElseThrow().calls().stream())
                .toList());
    List<String> listed = new ArrayList<>();
    for (String line :
        Files.readAllLines(HelmChart.CHART.resolve("../../../docs/start/install.md"))) {
      if (line.startsWith("| `")) {
        List<String> words =
            Pattern.compile("`([^`]+)`").matcher(line).results().map(it -> it.group(1)).toList();
        words.stream().skip(1).forEach(resource -> listed.add(words.getFirst() + " " + resource));
      }
    }

    assertThat(granted(roles)).containsExactlyInAnyOrderElementsOf(listed);
  }

  /** What allowing adds to the rights of a read-only installation. */
  private static List<String> granted(ClusterRoles roles) {
    return Stream.concat(
            roles.change().stream(), roles.read().stream().filter(ClusterRoles::isSensitive))
        .flatMap(rule -> rule.verbs().stream().map(verb -> verb + " " + rule.resource()))
        .toList();
  }

  private static String rules(List<Permission.Rbac> rules) {
    return Json.write(ClusterRoles.manifest("", rules).get("rules"));
  }
}
