package dev.tasuki.starter.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.incidents.model.WantedDiagnoses;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CandidatesTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());

  private static List<String> read(String... lines) {
    WantedDiagnoses wanted =
        new WantedDiagnoses(
            "r", "i", List.of(lines), List.of("namespace=shop", "workload=Deployment/shop"));
    return Candidates.of(wanted, id -> SHIPPED.find(id).map(CheckedRunbook::definition)).stream()
        .map(it -> it.runbook() + " " + it.parameters() + " " + it.lacking())
        .toList();
  }

  @Test
  void aRunbookCountsOnceAndTakesOnlyItsOwnParameters() {
    assertThat(read("node-replace node=n1 colour=red =", "", "no-such a=b", "node-replace"))
        .containsExactly("node-replace {node=n1} []");
  }

  @Test
  void aParameterMayBeGivenUnderItsFormerName(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("own.yaml"),
        """
        runbook: own
        title: Has a renamed parameter
        category: test
        owner: "@sre"
        target: none
        parameters: { replica: { type: string, formerly: reader } }
        steps: [{ assert: params.replica != "", message: It is empty. }]
        """);
    Library own = Library.load(List.of(folder), StandardCatalogue.get());
    WantedDiagnoses wanted = new WantedDiagnoses("r", "i", List.of("own reader=a"), List.of());

    assertThat(Candidates.of(wanted, id -> own.find(id).map(CheckedRunbook::definition)))
        .map(it -> it.parameters() + " " + it.lacking())
        .containsExactly("{replica=a} []");
  }

  @Test
  void whatIsKnownFillsWhatIsRequiredAndIsNotMixedWithAFinding() {
    assertThat(read("release-rollback", "pod-crashloop-recover namespace=mail", "db-failover"))
        .containsExactly(
            "release-rollback {namespace=shop, workload=Deployment/shop} []",
            "pod-crashloop-recover {namespace=mail} [workload]",
            "db-failover {} [database]");
  }

  @Test
  void onlyADurationThatDiffersFromItsDefaultCountsAsShortened() {
    assertThat(shortened("node-replace patience=5s node=n1")).containsExactly("PT5S");
    assertThat(shortened("argocd-sync-recover application=shop patience=1m"))
        .containsExactly("PT1M");
    assertThat(shortened("node-replace patience=5m node=n1")).isEmpty();
    assertThat(shortened("node-replace node=n1")).isEmpty();
  }

  private static List<String> shortened(String line) {
    var runbook = SHIPPED.find(line.split(" ", -1)[0]).map(CheckedRunbook::definition);
    WantedDiagnoses wanted = new WantedDiagnoses("r", "i", List.of(line), List.of());
    return Candidates.shortened(
        Candidates.of(wanted, _ -> runbook).getFirst(), runbook.orElseThrow());
  }
}
