package dev.tasuki.runbook.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code finding} of a {@code finish}: how it is checked and translated. */
final class FindingDiagnosedTest {
  private static final String DIAGNOSIS =
      "{ id: db, action: aws.rds.diagnose, with: { database: orders }%s }";
  private static final String WITH_FINDING =
      "{ id: end, finish: { outcome: done, finding: true } }";

  private static FilesChecker.Checked check(String japanese, String... steps) {
    String runbook =
        "runbook: a\ntitle: T\ncategory: c\nowner: '@sre'\ntarget: account\nsteps: ["
            + String.join(", ", steps)
            + "]";
    return FilesChecker.check(
        List.of(
            List.of(
                new SourceText("a.yaml", runbook),
                new SourceText("a.ja.yaml", "texts: ja\ntitle: 題\n" + japanese))),
        StandardCatalogue.get());
  }

  private static String stating(String parts) {
    return "{ id: end, finish: { outcome: done, message: M, finding: { " + parts + " } } }";
  }

  private static FinishFinding finding(FilesChecker.Checked checked, String language) {
    assertThat(checked.problems()).isEmpty();
    Step last =
        checked
            .runbooks()
            .firstEntry()
            .getValue()
            .pin(language)
            .definition()
            .body()
            .getFirst()
            .steps()
            .getLast();
    return ((Step.Finish) last).finding().orElseThrow();
  }

  @Test
  void theFindingOfADiagnosisNeedsNoMessageAndHasTheLanguageOfTheRun() {
    FilesChecker.Checked checked = check("", DIAGNOSIS.formatted(""), WITH_FINDING);

    assertThat(finding(checked, "en")).isEqualTo(new FinishFinding.OfDiagnoses("en"));
    assertThat(finding(checked, "ja")).isEqualTo(new FinishFinding.OfDiagnoses("ja"));
  }

  @Test
  void aDiagnosisWhoseAnswerIsReducedGivesNoFinding() {
    assertThat(
            check("", DIAGNOSIS.formatted(", keep: { it: result.instance }"), WITH_FINDING)
                .problems())
        .extracting(Problem::message)
        .anyMatch(it -> it.contains("needs a diagnosis before it"));
  }

  @Test
  void theSentencesOfAStatedFindingAreTranslated() {
    FilesChecker.Checked checked =
        check(
            "end.message: 文\nend.cause: 原因\nend.evidence.0: 根拠",
            stating("object: orders, cause: C, evidence: [E]"));

    assertThat(((FinishFinding.Stated) finding(checked, "ja")).templates())
        .extracting(Template::text)
        .containsExactly("orders", "原因", "根拠");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "object: o | has no \"cause\"",
        "object: o, cause: C, hurt: H | has no key \"hurt\"",
        "object: o, cause: C, evidence: [E, '${params.typo}'] | typo",
        "object: o, cause: C, after: '${vars.typo}' | typo"
      })
  void aMistakeInAStatedFindingIsReported(String parts, String said) {
    assertThat(check("", stating(parts)).problems())
        .extracting(Problem::message)
        .anyMatch(it -> it.contains(said));
  }
}
