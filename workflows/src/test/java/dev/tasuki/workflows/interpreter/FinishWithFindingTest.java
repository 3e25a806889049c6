package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A run ends with its finding as data, and its result stays a paragraph. */
final class FinishWithFindingTest {
  private static Step.Finish finish(String message, FinishFinding finding) {
    return new Step.Finish(
        SampleRunbooks.head("end", OnFailure.HOLD),
        FinishOutcome.DONE,
        new Template(message),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(finding),
        Optional.empty());
  }

  private static RunView diagnosed(String paragraph, String language, String remark) {
    Map<String, Object> cause = Map.of("object", "orders", "summary", Map.of("en", "It is full."));
    return new World(
            SampleRunbooks.withDiagnosis(
                SampleRunbooks.action("db", "aws.rds.diagnose"),
                finish(remark, new FinishFinding.OfDiagnoses(language))),
            Mode.DIAGNOSE)
        .says(
            "aws.rds.diagnose",
            Json.tree(
                Map.of(
                    "finding",
                    Map.of("en", paragraph, "ja", "満杯です。"),
                    "details",
                    Map.of("causes", List.of(cause)))))
        .go()
        .ended(RunState.DONE)
        .view();
  }

  private static RunView stated() {
    return stated("All of it in one paragraph.");
  }

  private static RunView stated(String message) {
    FinishFinding finding =
        new FinishFinding.Stated(
            "en",
            new Template("orders/index/a"),
            Optional.of(new Template("${6 * 7} writes fail.")),
            new Template("It has too little capacity."),
            List.of(new Template("${''}"), new Template("It has\n5 units.")),
            Optional.empty(),
            Optional.of(new Template("5")),
            Optional.of(new Template("10")));
    return new World(SampleRunbooks.of(finish(message, finding)), Mode.DIAGNOSE)
        .go()
        .ended(RunState.DONE)
        .view();
  }

  private static FindingCard card(RunView view) {
    return FindingCard.of(view, Locale.ENGLISH).orElseThrow();
  }

  @Test
  void theResultIsTheParagraphAndTheRemarkInTheLanguageOfTheRunbook() {
    assertThat(diagnosed("It has no room.", "en", "Grow it.").result().english())
        .isEqualTo("It has no room. Grow it.");
    assertThat(diagnosed("It has no room.", "en", "").result().english())
        .isEqualTo("It has no room.");
    assertThat(diagnosed("It has no room.", "ja", "拡張します。").result().english())
        .isEqualTo("満杯です。拡張します。");
  }

  @Test
  void aLongParagraphIsCutAndTheRemarkStays() {
    RunView view = diagnosed("It has no room. ".repeat(80), "en", "Grow it.");

    assertThat(view.result().english())
        .startsWith("It has no room.")
        .endsWith("… Grow it.")
        .hasSizeLessThanOrEqualTo(1000);
    assertThat(card(view).cause()).isEqualTo("It is full.");
    assertThat(card(view).remark()).isEqualTo("Grow it.");
  }

  @Test
  void aStatedFindingIsTheCardAndTheMessageStaysTheResult() {
    RunView view = stated();
    FindingCard card = card(view);

    assertThat(view.result().english()).isEqualTo("All of it in one paragraph.");
    assertThat(List.of(card.object(), card.harm(), card.cause(), card.remark()))
        .containsExactly("orders/index/a", "42 writes fail.", "It has too little capacity.", "");
    assertThat(card.evidence()).containsExactly("It has 5 units.");
    assertThat(card.change()).contains(new FindingCard.ValueChange("5", "10"));
    assertThat(card.commands()).isEmpty();
  }

  @Test
  void theFixShowsTheFindingOfItsDiagnosisWithoutValuesThatMayBeOutdated() {
    FixOrigin origin =
        new FixOrigin(
            "a:b:c", "", World.HANAKO, stated().results().finding().flatMap(RunFinding::forItsFix));
    RunView view =
        World.fixing(origin, SampleRunbooks.gated(SampleRunbooks.action("drain", "drain")))
            .go()
            .view();

    assertThat(view.open().approvals()).hasSize(1);
    assertThat(card(view).harm()).isEqualTo("42 writes fail.");
    assertThat(card(view).evidence()).containsExactly("It has 5 units.");
    assertThat(card(view).change()).isEmpty();
  }

  @Test
  void withoutAMessageTheSentencesOfAStatedFindingAreTheResult() {
    assertThat(stated("").result().english())
        .isEqualTo("42 writes fail. It has too little capacity. It has 5 units.");
    assertThat(card(stated("")).remark()).isEmpty();
  }

  @Test
  void theSameObjectDiagnosedAgainIsNoFurtherCause() {
    RunView view =
        new World(
                SampleRunbooks.withDiagnosis(
                    SampleRunbooks.action("first", "kubernetes.node-load"),
                    SampleRunbooks.action("second", "kubernetes.node-load"),
                    finish("", new FinishFinding.OfDiagnoses("en"))),
                Mode.DIAGNOSE)
            .says("kubernetes.node-load", load("It uses 91 %."))
            .says("kubernetes.node-load", load("It uses 93 %."))
            .go()
            .ended(RunState.DONE)
            .view();

    assertThat(card(view).cause()).isEqualTo("It uses 91 %.");
    assertThat(card(view).otherCauses()).isEmpty();
    assertThat(card(view).commands()).containsExactly("kubectl describe Node/n1");
  }

  private static SortedMap<String, Object> load(String summary) {
    Map<String, Object> cause = Map.of("object", "Node/n1", "summary", Map.of("en", summary));
    return Json.tree(
        Map.of("finding", Map.of("en", summary), "details", Map.of("causes", List.of(cause))));
  }
}
