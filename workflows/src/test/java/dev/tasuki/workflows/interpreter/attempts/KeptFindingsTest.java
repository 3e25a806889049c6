package dev.tasuki.workflows.interpreter.attempts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeptFindingsTest {
  private static final String DIAGNOSE = "kubernetes.diagnose";

  private static Optional<RunFinding> after(
      Optional<RunFinding> kept, String action, String answer, boolean changed) {
    return KeptFindings.after(
        kept,
        action,
        Json.tree(Json.read(answer.replace('\'', '"'), JsonNode.class)),
        Instant.EPOCH,
        changed);
  }

  private static Optional<RunFinding> blaming(
      Optional<RunFinding> kept, String object, boolean changed) {
    return after(
        kept,
        DIAGNOSE,
        "{'causes': [{'related': true, 'object': '%s'}, {'related': false, 'summary': {'en': 'Elsewhere.'}}]}"
            .formatted(object),
        changed);
  }

  @Test
  void theAnswerOfAnEarlierReleaseHasAFindingWithoutTheLaterFields() {
    RunFinding found = blaming(Optional.empty(), "Service/api", false).orElseThrow();

    assertThat(found.causes())
        .extracting(RunFinding.FoundFault::object)
        .containsExactly("Service/api");
    assertThat(found.leads()).extracting(Text::english).containsExactly("Elsewhere.");
    assertThat(found.harm()).isEmpty();
    assertThat(found.causes().getFirst().basis()).isEmpty();
  }

  @Test
  void aCauseKeepsItsBasisInBothLanguages() {
    String answer = "{'causes': [{'related': true, 'basis': {'en': 'In time.', 'ja': '同時です。'}}]}";

    assertThat(after(Optional.empty(), DIAGNOSE, answer, false).orElseThrow().causes())
        .extracting(RunFinding.FoundFault::basis)
        .containsExactly(Optional.of(Text.translated("In time.", "同時です。")));
  }

  @Test
  void theFirstDiagnosisWithACauseCountsAndNoneAfterAChange() {
    Optional<RunFinding> nothing = after(Optional.empty(), DIAGNOSE, "{}", false);
    Optional<RunFinding> first = blaming(nothing, "Service/api", false);

    assertThat(first.orElseThrow().causes()).hasSize(1);
    assertThat(blaming(first, "Service/web", false)).isEqualTo(first);
    assertThat(blaming(nothing, "Service/web", true)).isEqualTo(nothing);
  }

  @Test
  void aResourceOfAwsIsACauseLikeAnyOther() {
    RunFinding found =
        after(
                blaming(Optional.empty(), "Deployment/api", false),
                "aws.diagnose",
"""
{'details': {'causes': [{'object': 'orders'}], 'unchecked': [{'en': 'Routes.'}],
 'changes': [{'at': '2026-11-22T08:00:00Z', 'by': 'taro', 'field': 'RebootDBInstance'}]}}
""",
                false)
            .orElseThrow();

    assertThat(found.causes())
        .extracting(RunFinding.FoundFault::object)
        .containsExactly("Deployment/api", "orders");
    assertThat(found.changes()).extracting(RunFinding.RecentChange::by).containsExactly("taro");
    assertThat(found.unchecked()).extracting(Text::english).containsExactly("Routes.");
  }

  @Test
  void theParagraphOfAnEarlierReleaseAboutAwsIsALead() {
    RunFinding found =
        after(
                blaming(Optional.empty(), "Deployment/api", false),
                "aws.diagnose",
                "{'causes': ['orders'], 'finding': {'en': 'It was rebooted.'}}",
                false)
            .orElseThrow();

    assertThat(found.leads()).extracting(Text::english).contains("It was rebooted.");
  }

  @Test
  void theLastMeasurementIsTheRecoveryAndMessagesCarryNoSeries() {
    String measured =
        "{'gone': %s, 'series': [{'signal': 'latency', 'points': [{'at': '2026-11-22T08:00:00Z', 'value': 0.5}]}]}";
    Optional<RunFinding> first =
        after(
            blaming(Optional.empty(), "Deployment/api", false),
            "kubernetes.recovery",
            measured.formatted(false),
            true);
    RunFinding last =
        after(first, "kubernetes.recovery", measured.formatted(true), true).orElseThrow();

    assertThat(last.recovery().orElseThrow().gone()).isTrue();
    assertThat(last.recovery().orElseThrow().series().orElseThrow().points())
        .containsExactly(new RunFinding.Sample(Instant.parse("2026-11-22T08:00:00Z"), 0.5));
    assertThat(last.forMessages().recovery().orElseThrow().series()).isEmpty();
  }
}
