package dev.tasuki.runbook.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What plans and flow charts say of the shipped runbooks before a start. */
final class ShippedPlansTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());

  private static List<PlannedStep> steps(String id, String language) {
    PinnedRunbook pinned = SHIPPED.find(id).orElseThrow().pin(language);
    return PlannedSteps.of(pinned, KnownText.beforeAnyStart(Locale.of(language)));
  }

  private static Stream<String> texts(PlannedStep step) {
    Stream<String> said =
        step.kind() == PlannedStep.Kind.FINISH || step.kind() == PlannedStep.Kind.ASK
            ? Stream.of(step.words().get(1))
            : Stream.empty();
    return Stream.concat(Stream.of(step.title(), step.gate().orElse(""), step.whenInWords()), said);
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void noTextHasAHoleAnExpressionOrAStepIdAndEveryConditionIsSaid(String language) {
    for (String id : SHIPPED.runbooks().keySet()) {
      List<PlannedStep> steps = steps(id, language);
      assertThat(
              steps.stream()
                  .flatMap(ShippedPlansTest::texts)
                  .filter(text ->
                      text.matches("(?s).*(…|‹\\??›|\\$\\{|&&|\\b(steps|vars|params)\\.\\w).*")))
          .as(id)
          .isEmpty();
      for (PlannedStep step : steps) {
        if (step.kind() != PlannedStep.Kind.FIELD && !step.step().isEmpty()) {
          assertThat(step.title()).as(id).isNotEqualTo(step.step());
        }
      }
      assertThat(steps)
          .as(id)
          .noneMatch(step -> step.when().isPresent() && step.whenInWords().isEmpty());
    }
  }

  @Test
  void aConnectionTestHasItsOwnApprovalUnlessAWrittenGateCoversIt() {
    assertThat(connectionTests("network-policy-restore"))
        .isNotEmpty()
        .allSatisfy(step -> assertThat(step.gate()).contains(step.title()));
    assertThat(connectionTests("compromised-workload-quarantine"))
        .isNotEmpty()
        .allSatisfy(step -> assertThat(step.gate()).isEmpty());
  }

  private static Stream<PlannedStep> connectionTests(String id) {
    return steps(id, "en").stream().filter(step -> step.words().contains("kubernetes.connect"));
  }

  @Test
  void eachChangeOfAPlanSaysWhenItIsMade() {
    PinnedRunbook pinned = SHIPPED.find("lambda-failure-recover").orElseThrow().pin();
    KnownText known = KnownText.beforeAnyStart(Locale.ENGLISH);
    assertThat(
            Outline.of(pinned.definition()).placedSteps().stream()
                .filter(placed -> placed.step().gate().isPresent())
                .map(placed -> StepConditions.of(placed, known).open()))
        .contains(
            List.of("if its condition holds"),
            List.of(
                "if “Let a stream skip records that always fail after approval, and end the run”"
                    + " applies (see the parameter skipRecords)"));
  }
}
