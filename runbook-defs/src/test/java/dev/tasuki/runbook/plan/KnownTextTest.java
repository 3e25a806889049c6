package dev.tasuki.runbook.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownTextTest {
  private static final String RUNBOOK =
      """
      runbook: outer
      title: Outer
      category: node
      owner: "@sre"
      target: none
      parameters:
        name: { type: name, description: A name }
        nodePool: { type: name, description: A pool }
      steps:
        - { id: a, title: "${params.name} for ${run.id}", run: inner, with: { name: "${params.nodePool}", why: "${run.id}" } }
      """;
  private static final String BLOCK =
      """
      block: inner
      title: Inner
      parameters:
        name: { type: name, description: A name }
        why: { type: string, description: A reason }
        time: { type: duration, default: 90s, description: A time }
      steps:
        - { id: b, title: "${params.name}, ${params.why}, ${params.time}", wait: 1s }
      """;

  private static CheckedRunbook runbook() {
    FilesChecker.Checked checked =
        FilesChecker.check(
            List.of(List.of(new SourceText("a.yaml", RUNBOOK), new SourceText("b.yaml", BLOCK))),
            StandardCatalogue.get());
    assertThat(checked.runbooks()).as("%s", checked.problems()).hasSize(1);
    return checked.runbooks().firstEntry().getValue();
  }

  private static List<String> titles(KnownText known) {
    return Outline.of(runbook().definition()).placedSteps().stream()
        .flatMap(placed ->
            placed.step().head().title().map(title -> known.at(placed).of(title)).stream())
        .toList();
  }

  @Test
  void aBlockIsToldWithWhatItsCallerGivesAndNotWithTheRunsParameterOfTheSameName() {
    Bindings start = Bindings.of(Map.of("params", Map.of("name", "n1", "nodePool", "web")));
    assertThat(titles(KnownText.inWords(start, Locale.ENGLISH)))
        .containsExactly("n1 for ‹run.id›", "web, ‹run.id›, 1m30s");
    assertThat(PlannedSteps.of(runbook().pin(), KnownText.withExpressions(start, Locale.ENGLISH)))
        .extracting(PlannedStep::title)
        .containsExactly("n1 for <run.id>", "web, <params.why>, 1m30s");
  }

  @Test
  void anEmptyParameterLeavesNoHoleInASentence() {
    Bindings start = Bindings.of(Map.of("params", Map.of("name", "")));
    assertThat(
            KnownText.inWords(start, Locale.ENGLISH)
                .of(new Template("Switch to ${params.name} now")))
        .isEqualTo("Switch to ‹name› now");
  }

  @Test
  void aStepWithoutATitleHasThatOfTheBlockThatItRunsInEitherLanguage() {
    FilesChecker.Checked checked =
        FilesChecker.check(
            List.of(
                List.of(
                    new SourceText("outer.yaml", RUNBOOK.replaceFirst("title: \"[^\"]*\", ", "")),
                    new SourceText("inner.yaml", BLOCK.replace("Inner", "Save $5")),
                    new SourceText("inner.ja.yaml", "texts: ja\ntitle: 節約する\n"))),
            StandardCatalogue.get());
    CheckedRunbook runbook = checked.runbooks().firstEntry().getValue();
    assertThat(List.of(runbook.pin(), runbook.pin("ja")))
        .extracting(pin -> PlannedSteps.of(pin, Template::text).getFirst().title())
        .containsExactly("Save $5", "節約する");
  }

  @Test
  void beforeAnyStartAParameterStandsByItsName() {
    assertThat(titles(KnownText.beforeAnyStart(Locale.ENGLISH)))
        .containsExactly("‹name› for ‹run.id›", "‹nodePool›, ‹run.id›, 1m30s");
  }

  @Test
  void aWarningThatTheAuthorWroteInsideAnExpressionStays() {
    Template ask =
        new Template(
            "Stop ${counted(size(vars.pods), 'pod')}?${vars.last ? ' It takes ' + vars.app.en + ' down.' : ''}");

    assertThat(KnownText.beforeAnyStart(Locale.ENGLISH).of(ask))
        .isEqualTo("Stop ‹N› pods? (possibly: It takes ‹app› down.)");
  }

  @Test
  void aConditionInABlockNamesTheParametersThatUsersPassToTheRunbook() {
    Step.Block block =
        (Step.Block) Outline.of(runbook().definition()).placedSteps().getFirst().step();

    assertThat(
            KnownText.beforeAnyStart(Locale.ENGLISH)
                .inside(block)
                .when(new Expression("params.name != params.why"), Optional.empty()))
        .isEqualTo("if its condition holds (see the parameter nodePool)");
  }

  @Test
  void anAnswerToAFormIsCalledSo() {
    String asking =
        """
        runbook: asking
        title: Asking
        category: node
        owner: "@sre"
        target: none
        steps:
          - id: pick
            ask:
              text: Which order?
              who: ["@sre"]
              fields:
                order: { type: string, description: The order }
        """;
    FilesChecker.Checked checked =
        FilesChecker.check(
            List.of(List.of(new SourceText("a.yaml", asking))), StandardCatalogue.get());
    assertThat(checked.runbooks()).as("%s", checked.problems()).hasSize(1);
    KnownText known =
        KnownText.beforeAnyStart(Locale.ENGLISH)
            .within(checked.runbooks().firstEntry().getValue().definition());

    assertThat(known.of(new Template("Set ${steps.pick.order} to paid")))
        .isEqualTo("Set ‹order from the form› to paid");
  }

  @Test
  void twoValuesOfOneNameDoNotReadAsTheSameValue() {
    KnownText known = KnownText.beforeAnyStart(Locale.ENGLISH);

    assertThat(known.of(new Template("From ${steps.a.version} to ${vars.version}")))
        .isEqualTo("From ‹a.version› to ‹version›");
    assertThat(known.of(new Template("${vars.node}, only ${vars.node}")))
        .isEqualTo("‹node›, only ‹node›");
  }
}
