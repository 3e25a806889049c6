package dev.tasuki.runbook.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runbook.search.RunbookSearch.Ranked;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failures that are told in words lead to the shipped runbooks. */
final class SituationsTest {
  private static final Collection<CheckedRunbook> SHIPPED =
      Library.load(List.of(), StandardCatalogue.get()).runbooks().values();
  private static final RunbookSearch SEARCH = new RunbookSearch(SHIPPED);

  static Stream<String> situations() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/situations.txt")).stream()
        .filter(line -> !line.startsWith("#"));
  }

  private static List<String> ids(List<Ranked> ranked) {
    return ranked.stream().map(one -> one.runbook().definition().id()).toList();
  }

  private static List<String> typed(String text) {
    return ids(SEARCH.search(List.of(text.split(" ", -1))).fitting());
  }

  @ParameterizedTest
  @MethodSource("situations")
  void theRightRunbookIsAmongTheFirstThree(String line) {
    String[] sides = line.split(" \\| ", 2);
    for (List<String> found : List.of(typed(sides[1]), ids(SEARCH.rank(List.of(), "", sides[1])))) {
      for (String failure : sides[0].split(" \\+ ", -1)) {
        assertThat(found.stream().limit(3)).containsAnyOf(failure.split(" ", -1));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"node disk kafka", "the printer is out of paper", "今日の昼は何を食べよう"})
  void keyWordsOfWhichOneFitsNothingAndSentencesAboutOtherThingsFindNothing(String text) {
    assertThat(typed(text)).isEmpty();
  }

  @Test
  void everyShippedRunbookHasExamplesInBothLanguages() {
    for (String id : ShippedFiles.folders().keySet()) {
      if (!id.startsWith("drill-")) {
        assertThat(Examples.of(id))
            .as(id)
            .anyMatch(line -> line.matches("\\p{ASCII}+"))
            .anyMatch(line -> line.matches(".*\\p{IsHiragana}.*"));
      }
    }
  }

  @Test
  void aFewSymptomsLetATeamsRunbookComeBeforeTheShippedOnes() {
    String text =
        """
        runbook: ledger-resume
        title: Resume the ledger consumer
        category: other
        owner: "@sre"
        symptoms: [Kafka consumer lag grows, balances are stale]
        target: none
        steps: [{ wait: 1s }]
        """;
    List<CheckedRunbook> all = new ArrayList<>(SHIPPED);
    all.add(
        RunbookChecker.check(new SourceText("own.yaml", text), StandardCatalogue.get())
            .runbook()
            .orElseThrow());

    assertThat(
            ids(
                new RunbookSearch(all)
                    .rank(List.of(), "", "Customers see old balances and Kafka is falling behind")))
        .startsWith("ledger-resume");
  }

  @Test
  void anAlertThatASentenceNamesComesFirst() {
    assertThat(typed("ノードのディスクを広げた後からKubeJobFailedが出ている")).startsWith("batch-rerun");
  }

  @ParameterizedTest
  @CsvSource({
    "crashlop, crashloop",
    "certifcate, certificate",
    "lamdba throttled, lambda throttled",
    "volumme, volume",
    "dynamodv, dynamodb"
  })
  void aWordWithATypingErrorFindsWhatTheRightOneFinds(String wrong, String right) {
    assertThat(typed(wrong)).isNotEmpty().isEqualTo(typed(right));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "checkout is failing",
        "the cart service is broken",
        "orders are failing",
        "the storefront is slow",
        "invoicing returns errors",
        "our app is down",
        "カートが動かない"
      })
  void aFailureWithoutATechnicalSymptomLeadsToTheDiagnosisOfWorkloads(String text) {
    assertThat(typed(text)).startsWith("workload-diagnose");
  }

  @ParameterizedTest
  @CsvSource({
    "lambda is failing, lambda-failure-recover",
    "the node is down, node-replace",
    "the CronJob is failing, batch-rerun"
  })
  void aFailureOfANamedComponentLeadsToItsOwnRunbook(String text, String id) {
    assertThat(typed(text).stream().limit(3)).contains(id);
    assertThat(typed(text).getFirst()).isNotEqualTo("workload-diagnose");
  }

  @Test
  void aCategoryHasOneNameAndTheNameOfItsFolderIsAnAlias() {
    assertThat(SHIPPED)
        .allSatisfy(runbook ->
            assertThat(
                    ShippedFiles.category(
                        ShippedFiles.folders().getOrDefault(runbook.definition().id(), "")))
                .isEqualTo(runbook.definition().category()));
    assertThat(ids(SEARCH.rank(List.of(), "nodes", "")))
        .contains("node-replace", "node-load-relieve")
        .isEqualTo(ids(SEARCH.rank(List.of(), "node", "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"payments is down", "search is not working", "決済が失敗している"})
  void aNameThatMayBeAComponentOrAServiceLeadsToBoth(String text) {
    assertThat(typed(text).stream().limit(3)).contains("workload-diagnose");
  }
}
