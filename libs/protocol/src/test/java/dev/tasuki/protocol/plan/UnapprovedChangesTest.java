package dev.tasuki.protocol.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.library.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UnapprovedChangesTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());
  private static final Pattern ACTION = Pattern.compile("`([a-z]+\\.[a-z0-9.-]+)`");

  @Test
  void theGuaranteesListExactlyTheActionsThatNeedNoApproval() throws IOException {
    Set<String> expected = new TreeSet<>();
    // The configuration says what risk a request to a team's own API has.
    expected.add("reversible " + HttpRequest.NAME);
    for (ActionContract<?, ?> contract : StandardCatalogue.get().all()) {
      // Constant inputs, such as an AWS operation, can lower the risk of a call.
      Stream.concat(
              Stream.of(contract.risk()),
              contract.variants().all().stream().map(variant -> contract.facts(variant).risk()))
          .filter(risk -> risk.changes() && !risk.atLeast(Risk.DISRUPTIVE))
          .forEach(risk -> expected.add(risk.word() + " " + contract.name()));
    }
    expected.remove("reversible " + TestConnection.NAME);

    assertThat(documented()).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void everyActionThatAddsAContainerToAPodNeedsAnApproval() {
    assertThat(StandardCatalogue.get().all())
        .filteredOn(it -> it.permissions().toString().contains("ephemeralcontainers"))
        .isNotEmpty()
        .allMatch(
            it -> it.name().equals(TestConnection.NAME) || it.risk().atLeast(Risk.DISRUPTIVE));
  }

  private static Set<String> documented() throws IOException {
    Set<String> listed = new TreeSet<>();
    Path page = Path.of(System.getProperty("basedir", "."), "../../docs/reference/guarantees.md");
    for (String line : Files.readAllLines(page)) {
      String[] cells = line.split(" \\| ", -1);
      if (cells.length == 3 && List.of("temporary", "reversible").contains(cells[1])) {
        ACTION.matcher(cells[2]).results().forEach(it -> listed.add(cells[1] + " " + it.group(1)));
      }
    }
    return listed;
  }

  @Test
  void aPullRequestIsOpenedWithoutAnApprovalButNotMerged() {
    assertThat(actions("gitops-fix"))
        .contains("git.commit", "git.open-pull-request")
        .doesNotContain("git.merge");
    assertThat(actions("network-policy-restore")).isEmpty();
  }

  @Test
  void whatThePolicyContainsFirstIsListedToo() {
    String quarantine = "kubernetes.quarantine";
    assertThat(actions("compromised-workload-quarantine")).doesNotContain(quarantine);
    assertThat(actions("compromised-workload-quarantine", quarantine)).contains(quarantine);
  }

  private static List<String> actions(String runbook, String... containedFirst) {
    return UnapprovedChanges.of(SHIPPED.find(runbook).orElseThrow().pin(), List.of(containedFirst))
        .stream()
        .map(Step.Action::action)
        .toList();
  }
}
