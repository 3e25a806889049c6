package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.record.Mode;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
        Optional.of(finding));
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
    FinishFinding finding =
        new FinishFinding.Stated(
            new Template("orders/index/a"),
            Optional.of(new Template("${6 * 7} writes fail.")),
            new Template("It has too little capacity."),
            List.of(new Template("${''}"), new Template("It has\n5 units.")),
            Optional.empty(),
            Optional.of(new Template("5")),
            Optional.of(new Template("10")));
    return new World(
            SampleRunbooks.of(finish("All of it in one paragraph.", finding)), Mode.DIAGNOSE)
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
  void theCardKeepsTheRemarkThatALongParagraphHasCutFromTheResult() {
    RunView view = diagnosed("It has no room. ".repeat(80), "en", "Grow it.");

    assertThat(view.result().english()).doesNotContain("Grow it.");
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
        new FixOrigin("a:b:c", "", World.HANAKO, stated().finding().flatMap(RunFinding::forItsFix));
    RunView view =
        World.fixing(origin, SampleRunbooks.gated(SampleRunbooks.action("drain", "drain")))
            .go()
            .view();

    assertThat(view.questions()).hasSize(1);
    assertThat(card(view).harm()).isEqualTo("42 writes fail.");
    assertThat(card(view).evidence()).containsExactly("It has 5 units.");
    assertThat(card(view).change()).isEmpty();
  }
}
