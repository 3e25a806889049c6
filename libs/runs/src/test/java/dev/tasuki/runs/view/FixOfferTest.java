package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FixOfferTest {
  private static final RunView PLAIN = SampleRuns.view("", RunState.WAITING);
  private static final RunView FIX = openedFromAFinding();

  @ParameterizedTest
  @CsvSource({
    "reversible,   kubernetes.uncordon,  true",
    "disruptive,   '',                   true",
    "dangerous,    kubernetes.set-field, true",
    "dangerous,    '',                   false",
    "irreversible, kubernetes.set-field, false",
    "unheard-of,   kubernetes.set-field, false"
  })
  void oneClickApprovesAFixThatIsMildOrCanBeUndone(String risk, String undo, boolean atOnce) {
    assertThat(FixOffer.isApprovedAtOnce(FIX, request(risk, "", step(risk, undo))))
        .isEqualTo(atOnce);
  }

  @Test
  void everyDangerousChangeMustBeKnownAndHaveAnUndo() {
    CoveredStep undone = step("dangerous", "kubernetes.set-field");

    assertThat(FixOffer.isApprovedAtOnce(FIX, request("dangerous", ""))).isFalse();
    assertThat(
            FixOffer.isApprovedAtOnce(FIX, request("dangerous", "", undone, step("dangerous", ""))))
        .isFalse();
    assertThat(
            FixOffer.isApprovedAtOnce(
                FIX, request("dangerous", "", undone, step("disruptive", ""))))
        .isTrue();
  }

  @Test
  void aTypedConfirmationAndARunWithoutAFindingStillAskAgain() {
    CoveredStep mild = step("reversible", "kubernetes.uncordon");

    assertThat(FixOffer.isApprovedAtOnce(FIX, request("reversible", "prod-a", mild))).isFalse();
    assertThat(FixOffer.isApprovedAtOnce(PLAIN, request("reversible", "", mild))).isFalse();
  }

  private static OpenApproval request(String risk, String confirm, CoveredStep... steps) {
    return new SampleRequest("fix", 1, SampleRuns.DIGEST, "Fix it?", "@sre", SampleRuns.START)
        .with(
            OpenApproval.class, Map.of("risk", risk, "confirm", confirm, "steps", List.of(steps)));
  }

  private static CoveredStep step(String risk, String undo) {
    return new CoveredStep(
        "set",
        "kubernetes.set-field",
        Risk.ofWord(risk),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        Text.literal(undo),
        Fidelity.FULL);
  }

  private static RunView openedFromAFinding() {
    SortedMap<String, Object> json = Json.tree(PLAIN);
    json.put("origin", new FixOrigin("a:b:c", "It fails.", new Person("aiko", List.of())));
    return Json.convert(json, RunView.class);
  }
}
