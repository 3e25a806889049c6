package dev.tasuki.starter.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.plan.ChangeList;
import dev.tasuki.protocol.plan.ChangeRow;
import dev.tasuki.protocol.plan.PlanCard;
import dev.tasuki.protocol.plan.PlannedChanges;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every front end shows of the plans that the starter makes. */
final class PlanCardsTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());
  private static final Target TARGET =
      new Target("prod", "cluster", "prod", "eu-west-1", "production", "@sre");
  private static final String RUNBOOK =
      """
      runbook: own
      title: Own
      category: node
      owner: "@sre"
      target: cluster
      parameters: { force: { type: bool, default: false } }
      steps:
        - { id: look, action: kubernetes.health }
        - { id: forced, title: Forced, when: params.force, action: kubernetes.cordon, with: { node: a } }
        - { id: both, title: Both, when: params.force && !steps.look.ok, action: kubernetes.cordon, with: { node: b } }
        - { id: either, title: Either, when: params.force || !steps.look.ok, action: kubernetes.cordon, with: { node: c } }
        - { id: there, title: There, when: 'target.name == "other"', action: kubernetes.cordon, with: { node: d } }
        - id: choice
          choose:
            - when: params.force
              steps: [{ id: first, title: First, action: kubernetes.cordon, with: { node: e } }]
          otherwise: [{ id: last, title: Last, action: kubernetes.cordon, with: { node: f } }]
      """;

  private static PinnedRunbook own() {
    return pinned(RUNBOOK);
  }

  private static PinnedRunbook pinned(String yaml) {
    var checked = RunbookChecker.check(new SourceText("own.yaml", yaml), StandardCatalogue.get());
    assertThat(checked.runbook()).as("%s", checked).isPresent();
    return checked.runbook().orElseThrow().pin();
  }

  private static PlanAnswer plan(PinnedRunbook runbook, PinnedRunbook changing, boolean force) {
    return Plans.of(
        runbook,
        changing,
        TARGET,
        new TreeMap<>(Map.of("force", force)),
        (_, _) -> List.of(),
        List.of(),
        Locale.ENGLISH);
  }

  private static PlanCard card(boolean force) {
    return PlanCard.of(plan(own(), own(), force), Locale.ENGLISH);
  }

  @Test
  void aChangeIsLeftOutOnlyIfTheParametersAloneRuleItOut() {
    assertThat(card(false).changes().rows())
        .extracting(ChangeRow::title)
        .containsExactly("Either", "There", "Last");
    assertThat(card(false).ruledOut())
        .isEqualTo("Not listed: 3 changes that these parameters rule out.");
    assertThat(plan(own(), own(), false).changes()).hasSize(6);
  }

  @Test
  void aPlanShowsAReadingScriptWithTheValuesThatAreKnown() {
    PinnedRunbook runbook =
        pinned(
            RUNBOOK
                + """
                  - action: script.read
                    with:
                      runner: hosts
                      script: echo "${FORCE}"
                      env: { FORCE: "${params.force}", OK: "${steps.look.ok}" }
                """);
    PlanAnswer sent = Json.read(Json.write(plan(runbook, runbook, true)), PlanAnswer.class);
    assertThat(PlanCard.of(sent, Locale.ENGLISH).scripts().items().getFirst().listings())
        .extracting(ScriptCard.Listing::text)
        .containsExactly(
            "echo \"${FORCE}\"",
            "runner: hosts",
            "FORCE=\"true\"\nOK=${steps.look.ok} (known when it runs)");
  }

  @Test
  void aConditionThatTheParametersMeetIsNotSaid() {
    assertThat(card(true).changes().rows())
        .extracting(ChangeRow::title, ChangeRow::when)
        .containsExactly(
            tuple("Forced", ""),
            tuple("Both", "Only if its condition holds (see the parameter force)"),
            tuple("Either", ""),
            tuple("There", "Only if its condition holds"),
            tuple("First", ""));
    assertThat(card(true).changes().rows().getFirst().details())
        .containsExactly("Does not ask first", "Undo: Uncordon the node");
  }

  @Test
  void aChangeHasTheTitleOfItsCaseOrGroupAndStaysConditionalIfSeveralHaveIt() {
    PinnedRunbook runbook =
        pinned(
            RUNBOOK
                + """
                  - choose:
                      - title: The API is down
                        when: "!steps.look.ok"
                        steps:
                          - { id: g, title: In a case, action: kubernetes.cordon, with: { node: g } }
                          - { id: h, title: Twice, action: kubernetes.cordon, with: { node: h } }
                    otherwise: [{ id: i, title: In no case, action: kubernetes.cordon, with: { node: i } }]
                  - title: Practise
                    when: run.drill
                    steps:
                      - { id: j, title: In a group, action: kubernetes.cordon, with: { node: j } }
                      - { id: k, title: Twice, action: kubernetes.cordon, with: { node: h } }
                """);

    assertThat(PlanCard.of(plan(runbook, runbook, true), Locale.ENGLISH).changes().rows())
        .extracting(ChangeRow::title, ChangeRow::when)
        .endsWith(
            tuple("In a case", "Only if “The API is down” applies"),
            tuple("Twice", "Only if its condition holds"),
            tuple("In no case", "Only if no other case applies"),
            tuple("In a group", "Only if “Practise” applies"));
  }

  @Test
  void nothingIsRuledOutOfWhatAnotherRunbookRunsOnItsTargets() {
    PinnedRunbook around = SHIPPED.find("node-replace").orElseThrow().pin();

    assertThat(plan(around, own(), false).changes())
        .hasSize(6)
        .noneMatch(PlanAnswer.Change::ruledOut);
  }

  @Test
  void theAnswerOfAnOlderStarterIsShownToo() {
    PlanAnswer.Change old =
        Json.read(
            """
            {"step": "s1", "title": "", "action": "kubernetes.cordon", "risk": "new", "undo": "kubernetes.uncordon"}
            """,
            PlanAnswer.Change.class);

    ChangeRow row = ChangeRow.of(old, false, Locale.ENGLISH);

    assertThat(List.of(row.title(), row.riskInWords(), row.undo()))
        .containsExactly("Cordon the node", "new", "Undo: kubernetes.uncordon");
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void noShippedPlanShowsAHoleAnExpressionOrAStepId(String code) {
    Locale language = Locale.of(code);
    for (CheckedRunbook runbook : SHIPPED.runbooks().values()) {
      PinnedRunbook pinned = runbook.pin(code);
      KnownText known = KnownText.beforeAnyStart(language);
      List<PlannedStep> steps = PlannedSteps.of(pinned, known);
      Set<String> ids =
          steps.stream()
              .map(PlannedStep::step)
              .filter(id -> !id.isEmpty())
              .collect(Collectors.toSet());
      for (ChangeRow row :
          ChangeList.of(PlannedChanges.of(pinned, known), steps, language).rows()) {
        assertThat(Stream.concat(Stream.of(row.title()), row.details().stream()))
            .as(runbook.definition().id())
            .noneMatch(
                line -> line.matches("(?s).*(…|‹›|\\$\\{|&&|\\b(steps|vars|params)\\.\\w).*"))
            .noneMatch(line -> ids.contains(line.replaceFirst("^[^:]*: ", "")));
      }
    }
  }
}
