package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.finding.SeriesChart;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.run.RunFailure;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FindingCardTest {
  private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");
  private static final String PARAGRAPH =
      "POST /cart fails. Deployment/api crashes. Its log says so.";

  private static Text both(String text) {
    return Text.translated(text, "和 " + text);
  }

  private static RunFinding finding(String pod) {
    return new RunFinding(
        NOON,
        List.of(both(PARAGRAPH)),
        Optional.of(both("POST /cart fails.")),
        List.of(
            new RunFinding.FoundFault(
                "crash",
                "shop",
                "Deployment/api",
                pod,
                "app",
                both("Deployment/api crashes with api:1.8. It began at noon."),
                List.of(both("POST /cart fails."), both("Its log says so.")),
                Optional.of(both("It began with the failures.")),
                both("Roll it back."),
                "1.8",
                "1.7")),
        List.of("Deployment/web", "Deployment/api"),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  private static RunView ended(
      Mode mode, RunState state, String message, Map<String, Object> more) {
    SortedMap<String, Object> view = Json.tree(SampleRuns.view("", state));
    Text now = Text.of("now.ended", state.word(), Text.literal(message));
    view.putAll(Map.of("mode", mode, "now", now.english(), "nowText", now));
    view.putAll(more);
    return Json.convert(view, RunView.class);
  }

  private static FindingCard card(String message, String pod) {
    return FindingCard.of(
            ended(Mode.DIAGNOSE, RunState.DONE, message, Map.of("finding", finding(pod))),
            Locale.ENGLISH)
        .orElseThrow();
  }

  @Test
  void aRunIsCalledAfterItsFailureOnceThatIsKnown() {
    RunView found = ended(Mode.DIAGNOSE, RunState.DONE, "", Map.of("finding", finding("api-1")));

    assertThat(RunFailure.title(found, Locale.ENGLISH, it -> it))
        .contains("Deployment/api crashes with api:1.8");
    assertThat(RunFailure.isPast(found)).isFalse();
    assertThat(RunFailure.title(found.withFinding(Optional.empty()), Locale.ENGLISH, it -> it))
        .isEmpty();
  }

  @Test
  void theHarmIsPastOnlyAfterAChangeThatHasWorked() {
    RunView fixed = changed(RunState.DONE, true);

    assertThat(RunFailure.title(fixed, Locale.ENGLISH, it -> it))
        .contains("Fixed: Deployment/api crashes with api:1.8");
    assertThat(FindingRows.of(fixed, Locale.ENGLISH))
        .contains(new FindingRows.Row("Impact was", List.of("POST /cart fails.")));
    assertThat(List.of(changed(RunState.DONE, false), changed(RunState.HANDED_OVER, true)))
        .noneMatch(RunFailure::isPast);
  }

  private static RunView changed(RunState state, boolean verified) {
    RunChange change =
        new RunChange(
            "back",
            "kubernetes.patch",
            "Roll back",
            true,
            UndoState.NONE,
            List.of(),
            NOON,
            Optional.empty());
    return ended(
        Mode.EXECUTE,
        state,
        "",
        Map.of("finding", finding("api-1"), "changes", List.of(change), "verified", verified));
  }

  @Test
  void aFixThatFindsTheFaultGoneDoesNotRepeatTheEarlierFinding() {
    Map<String, Object> fix =
        Map.of(
            "finding",
            finding("api-1"),
            "origin",
            new FixOrigin("a:b:c", "It crashes.", new Person("aiko", List.of()), Optional.empty()));
    RunView gone = ended(Mode.EXECUTE, RunState.NO_ACTION, "It is gone.", fix);

    assertThat(FindingCard.of(gone, Locale.ENGLISH)).isEmpty();
    assertThat(FindingCard.tellsResult(gone)).isFalse();
    assertThat(FindingCard.of(ended(Mode.EXECUTE, RunState.DENIED, "No.", fix), Locale.ENGLISH))
        .isPresent();
  }

  @Test
  void nothingIsSaidTwiceAndWhatTheRunAddsIsKept() {
    FindingCard card = card(PARAGRAPH + " Check whether it migrated data.", "api-1");

    assertThat(card.harm()).isEqualTo("POST /cart fails.");
    assertThat(card.evidence()).containsExactly("Its log says so.");
    assertThat(card.remark()).isEqualTo("Check whether it migrated data.");
    assertThat(card.causeInOneLine()).isEqualTo("Deployment/api crashes with api:1.8.");
    assertThat(card.commands())
        .containsExactly(
            "kubectl describe Deployment/api -n shop", "kubectl logs api-1 -c app -n shop");
  }

  @Test
  void theBasisIsLeftOutOnlyIfTheResultBesideTheCardQuotesIt() {
    String basis = "It began with the failures.";
    Map<String, Object> found = Map.of("finding", finding("api-1"));

    assertThat(card(basis, "api-1").basis()).isEqualTo(basis);
    assertThat(FindingCard.of(ended(Mode.EXECUTE, RunState.DENIED, "No.", found), Locale.JAPANESE))
        .map(FindingCard::basis)
        .contains("和 " + basis);
    assertThat(FindingCard.of(ended(Mode.EXECUTE, RunState.REFUSED, basis, found), Locale.ENGLISH))
        .map(FindingCard::basis)
        .contains("");
  }

  /** An older worker could not verify a signed start that has the field. */
  @Test
  void theStartOfAFixHasNoBasis() {
    assertThat(Json.write(finding("api-1").forItsFix())).doesNotContain("basis");
  }

  @Test
  void aMessageThatWasCutWithinTheParagraphLeavesNoRemark() {
    assertThat(card(PARAGRAPH.substring(0, 30) + "…", "api-1").remark()).isEmpty();
  }

  @Test
  void aNameThatAShellWouldReadGetsNoCommand() {
    assertThat(card(PARAGRAPH, "api; rm x").commands()).isEmpty();
  }

  @Test
  void withoutATypedFindingTheResultOfADiagnosisIsTheCause() {
    FindingCard card =
        FindingCard.of(
                ended(Mode.DIAGNOSE, RunState.DONE, "Half of all calls fail.", Map.of()),
                Locale.ENGLISH)
            .orElseThrow();

    assertThat(card.cause()).isEqualTo("Half of all calls fail.");
    assertThat(card.named()).isFalse();
    assertThat(
            FindingCard.of(
                ended(Mode.EXECUTE, RunState.DONE, "Replaced.", Map.of()), Locale.ENGLISH))
        .isEmpty();
  }

  @Test
  void aFixShowsTheFindingOfItsDiagnosisUntilItHasItsOwn() {
    FixOrigin origin =
        new FixOrigin("a:b:c", "Half of all calls fail.", new Person("aiko", List.of()));

    assertThat(
            FindingCard.of(
                    ended(Mode.EXECUTE, RunState.WAITING, "", Map.of("origin", origin)),
                    Locale.ENGLISH)
                .orElseThrow()
                .cause())
        .isEqualTo("Half of all calls fail.");
    assertThat(
            FindingCard.of(
                    ended(
                        Mode.EXECUTE,
                        RunState.WAITING,
                        "",
                        Map.of("origin", origin, "finding", finding(""))),
                    Locale.JAPANESE)
                .orElseThrow()
                .cause())
        .startsWith("和 Deployment/api crashes");
  }

  @Test
  void onlyAFinishedDiagnosisOffersItsExecution() {
    assertThat(FixOffer.of(ended(Mode.DIAGNOSE, RunState.DONE, "", Map.of("fix", "Replace n1"))))
        .extracting(FixOffer::runbook, FixOffer::title)
        .containsExactly(tuple("node-replace", Optional.of("Replace n1")));
    assertThat(FixOffer.of(ended(Mode.DIAGNOSE, RunState.HANDED_OVER, "", Map.of()))).isEmpty();
    assertThat(FixOffer.of(ended(Mode.EXECUTE, RunState.DONE, "", Map.of()))).isEmpty();
  }

  private static RunFinding.Measured latency(double... values) {
    return new RunFinding.Measured(
        "latency",
        "seconds",
        "Deployment/api",
        both("latency"),
        NOON.plusSeconds(60),
        0.5,
        IntStream.range(0, values.length)
            .mapToObj(at -> new RunFinding.Sample(NOON.plusSeconds(60L * at), values[at]))
            .toList());
  }

  private static RunFinding measured(RunFinding.Measured series) {
    return new RunFinding(
        NOON,
        List.of(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        List.of(series),
        List.of(),
        List.of(),
        Optional.empty());
  }

  @Test
  void theChartOfARecoveryReplacesThatOfTheFaultAndMarksTheChange() {
    RunFinding finding =
        measured(latency(0.5, 2))
            .with(
                new RunFinding.Remeasured(
                    true, both("It is over."), Optional.of(latency(0.5, 2, 2, 0.5))));

    assertThat(
            SeriesChart.of(
                finding, List.of(NOON.plusSeconds(120), NOON.plusSeconds(900)), Locale.ENGLISH))
        .singleElement()
        .satisfies(chart -> {
          assertThat(chart.points()).isEqualTo("0.0,75.0 200.0,0.0 400.0,0.0 600.0,75.0");
          assertThat(chart.onset()).hasValue(200);
          assertThat(chart.changes()).containsExactly(400.0);
          assertThat(List.of(chart.highest(), chart.last())).containsExactly("2s", "500ms");
        });
  }

  @Test
  void oneValueMakesNoChart() {
    assertThat(SeriesChart.of(measured(latency(1, Double.NaN)), List.of(), Locale.ENGLISH))
        .isEmpty();
  }
}
