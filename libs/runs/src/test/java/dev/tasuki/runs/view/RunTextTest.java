package dev.tasuki.runs.view;

import static dev.tasuki.runs.view.SampleRuns.NOW;
import static dev.tasuki.runs.view.SampleRuns.START;
import static dev.tasuki.runs.view.SampleRuns.asking;
import static dev.tasuki.runs.view.SampleRuns.held;
import static dev.tasuki.runs.view.SampleRuns.view;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Golden texts: {@code src/test/resources/dev/tasuki/runs/view/*.txt}. */
class RunTextTest {

  @Test
  void anOpenQuestionIsShownWithItsPlanAndTheCommandThatAnswersIt() throws IOException {
    assertThat(english(ZoneOffset.UTC).render(asking(), List.of("replace"), NOW))
        .isEqualTo(golden("asking.txt"));
  }

  @Test
  void theSameInJapaneseStandsInColumnsThoughItsCharactersAreWide() throws IOException {
    RunText text = new RunText(new RunText.Style(Locale.JAPANESE, false, ZoneId.of("Asia/Tokyo")));
    assertThat(text.render(asking(), List.of("replace"), NOW)).isEqualTo(golden("asking-ja.txt"));
  }

  @Test
  void theDetailsOfARequestHaveItsInputsFactsAndIds() {
    RunText text = new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneOffset.UTC, 200, true));
    assertThat(text.render(asking(), NOW))
        .containsSubsequence("Undo: kubernetes.uncordon", "PT1M", "6c1f", "(as found)")
        .contains("3fa91c0b3fa9 (revision 1)", "--digest 3fa91c0b3fa9");
  }

  @Test
  void aChangeWithoutAPreviewShowsItsInputsButNoEmptyOnes() {
    OpenApproval request = asking().open().approvals().getFirst();
    SortedMap<String, Object> step = Json.tree(request.steps().getLast());
    step.put("input", Map.of("instance", "i-0abc", "tags", List.of(), "note", "", "count", 0));
    OpenApproval one =
        request.covering(List.of(Json.convert(step, CoveredStep.class)), List.of(), List.of());
    assertThat(english(ZoneOffset.UTC).approvalRequest(asking(), one))
        .contains("i-0abc", "count", "No undo.")
        .doesNotContain("tags", "note", "Cannot be undone");
  }

  @Test
  void aHeldRunShowsWhyWhatWasChangedAndEveryWayOn() throws IOException {
    assertThat(english(ZoneOffset.UTC).render(held(), List.of(), NOW))
        .isEqualTo(golden("held.txt"));
  }

  private static RunView stopped(RunState state, String now, HeldStep... held) {
    return stopped(state, Text.literal(now), held);
  }

  private static RunView stopped(RunState state, Text now, HeldStep... held) {
    SortedMap<String, Object> json = Json.tree(view("", state));
    json.putAll(Map.of("now", now.english(), "nowText", now));
    json.put("held", List.of(held));
    json.put("questions", List.of());
    return Json.convert(json, RunView.class);
  }

  private static HeldStep frozen(WayOn... ways) {
    return new HeldStep(
        "drain",
        1,
        Text.unkeyed("frozen"),
        "TSK431",
        false,
        List.of(ways),
        START,
        "",
        new TreeMap<>(),
        List.of(),
        List.of(),
        false);
  }

  @Test
  void whatIsPausedIsResumedByTheCommandThatThePauseNamesAndNotByOneInItsReason() {
    Text now =
        Text.of(
            "paused.now",
            Text.of(
                "pause.how-to-resume",
                "target prod-a is paused by ken since 2026: tasuki resume --all is no good",
                "tasuki resume --target prod-a"));
    assertThat(english(ZoneOffset.UTC).render(stopped(RunState.PAUSED, now), NOW))
        .contains("Next       ./tasuki resume --target prod-a\n")
        .contains("a person who resumes");
    assertThat(english(ZoneOffset.UTC).render(stopped(RunState.PAUSED, "paused"), NOW))
        .contains("Next       ./tasuki freezes\n");
  }

  @Test
  void whatIsFrozenIsLetPassWhereSomebodyMayAndGoesOnByItselfOtherwise() {
    assertThat(
            english(ZoneOffset.UTC)
                .render(
                    stopped(RunState.HELD, "held", frozen(WayOn.RETRY, WayOn.PASS, WayOn.ABORT)),
                    NOW))
        .contains("Next       ./tasuki pass 7f3ak29q5d drain --reason TEXT\n")
        .contains("when the freeze ends");
    assertThat(
            english(ZoneOffset.UTC)
                .render(stopped(RunState.HELD, "held", frozen(WayOn.RETRY, WayOn.ABORT)), NOW))
        .contains("Next       ./tasuki freezes   (nothing to do: drain goes on by itself");
  }

  @ParameterizedTest
  @CsvSource({"en, true", "en, false", "ja, true", "ja, false"})
  void everyWayOnHasAMeaningWhateverIsKnown(Locale language, boolean unknown) {
    List<WayOn> ways = Stream.of(WayOn.values()).filter(it -> !it.isAboutTime()).toList();
    HeldStep held =
        new HeldStep(
            "drain",
            1,
            Text.unkeyed("frozen"),
            "TSK431",
            unknown,
            ways,
            START,
            "",
            new TreeMap<>(),
            List.of(),
            List.of(),
            false);
    RunText text = new RunText(new RunText.Style(language, false, ZoneOffset.UTC));
    assertThat(text.render(stopped(RunState.HELD, "held", held), NOW))
        .contains(ways.stream().map(way -> "tasuki " + way.word() + " ").toList());
  }

  @Test
  void whoMayNotAnswerIsToldSoInsteadOfGettingACommandThatWillBeRefused() {
    assertThat(english(ZoneOffset.UTC).render(asking(), List.of(), NOW))
        .contains("Next       ./tasuki show 7f3ak29q5d --watch   (you may not answer");
  }

  @Test
  void colourIsUsedOnlyWhenAskedForAndSaysNothingThatWordsDoNot() {
    String plain = english(ZoneOffset.UTC).render(held(), NOW);
    String colored =
        new RunText(new RunText.Style(Locale.ENGLISH, true, ZoneOffset.UTC)).render(held(), NOW);
    assertThat(plain).doesNotContain("\u001b");
    assertThat(colored).contains("\u001b[31m");
    assertThat(colored.replaceAll("\u001b\\[[0-9]*m", "")).isEqualTo(plain);
  }

  @Test
  void theBundleInForceAtItsStartStandsUnderItsHead() {
    SortedMap<String, Object> json = Json.tree(view("", RunState.WAITING));
    json.put("bundle", "3f2a9c1@0123456789ab by reviewer-1");
    assertThat(english(ZoneOffset.UTC).render(Json.convert(json, RunView.class), NOW).lines())
        .element(2)
        .isEqualTo("runbook version: bundle 3f2a9c1@0123456789ab, signed by reviewer-1");
  }

  @Test
  void whatPeopleAnsweredStandsThereWithTheirReasonsAndFields() {
    SortedMap<String, Object> json = Json.tree(view("", RunState.RUNNING));
    SortedMap<String, Object> fields = new TreeMap<>(Map.of("nodes", List.of("n1"), "zone", "a"));
    json.put(
        "answers",
        List.of(
            answered("replace", GivenAnswer.APPROVE, "hanako", "決済障害の\u001b[1m切り分け"),
            new GivenAnswer("pick", 1, GivenAnswer.ANSWER, "taro", START, "", fields, true)));
    RunView view = Json.convert(json, RunView.class);
    assertThat(english(ZoneOffset.UTC).render(view, NOW).lines())
        .anyMatch(
            line -> line.matches(" +03:00:00 UTC +replace +approved by hanako +決済障害の.?\\[1m切り分け"))
        .anyMatch(
            line -> line.matches(" +03:00:00 UTC +pick +answered by taro +nodes=.*n1.*, zone=a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        GivenAnswer.APPROVE,
        GivenAnswer.DENY,
        GivenAnswer.BREAK_GLASS,
        GivenAnswer.ANSWER,
        "retry",
        "skip",
        "done",
        "undo",
        "abort",
        "pass"
      })
  void everyKindOfAnswerHasItsWordsInBothLanguages(String what) {
    SortedMap<String, Object> json = Json.tree(view("", RunState.RUNNING));
    json.put("answers", List.of(answered("replace", what, "hanako", "")));
    RunView view = Json.convert(json, RunView.class);
    assertThat(english(ZoneOffset.UTC).render(view, NOW)).contains("by hanako");
    assertThat(
            new RunText(new RunText.Style(Locale.JAPANESE, false, ZoneOffset.UTC))
                .render(view, NOW))
        .contains("hanako が");
  }

  @Test
  void whoMayNotDecideAQuestionIsNamedWithTheReason() {
    SortedMap<String, Object> request = Json.tree(asking().open().approvals().getFirst());
    request.put(
        "excluded",
        List.of(
            new ExcludedApprover("hanako", ExcludedApprover.Why.REQUESTER, ""),
            new ExcludedApprover("taro", ExcludedApprover.Why.FORM, "pick"),
            new ExcludedApprover("ken", ExcludedApprover.Why.INPUT, "")));
    SortedMap<String, Object> json = Json.tree(asking());
    json.put("questions", List.of(request));
    RunView view = Json.convert(json, RunView.class);
    assertThat(english(ZoneOffset.UTC).render(view, NOW))
        .contains("Not by", "hanako, who asked for the run", "taro, who answered a form")
        .contains("ken, who changed an input");
    assertThat(
            new RunText(new RunText.Style(Locale.JAPANESE, false, ZoneOffset.UTC))
                .render(view, NOW))
        .contains("承認不可", "taro（フォームに回答した人）");
  }

  private static GivenAnswer answered(String path, String what, String by, String reason) {
    return new GivenAnswer(path, 1, what, by, START, reason, new TreeMap<>(), true);
  }

  @Test
  void anOpenFormIsShownWithItsFieldsAndTheCommandThatAnswersIt() {
    SortedMap<String, Object> json = Json.tree(view("", RunState.WAITING));
    json.put(
        "forms",
        List.of(
            new OpenForm(
                "pick",
                1,
                Text.unkeyed("Which nodes?\n" + "Read on.\n".repeat(100) + "  Never n3."),
                List.of("@sre"),
                List.of(
                    new AskedField(
                        "nodes", "list of name", Text.EMPTY, true, List.of(), List.of("n1", "n2"))),
                List.of("the lights are on"),
                START,
                Optional.of(START.plusSeconds(60)))));
    json.put("locks", List.of(new RunLock("prod-a/nodes", false, "", START, Optional.empty(), 0)));
    String text = english(ZoneOffset.UTC).render(Json.convert(json, RunView.class), NOW);
    assertThat(text)
        .contains("Form: Which nodes?\n  Read on.\n", "\n    Never n3.\n")
        .contains("one of: n1, n2")
        .contains("item 1")
        .contains("./tasuki answer 7f3ak29q5d pick nodes=VALUE --checked")
        .contains("an answer from @sre")
        .contains("prod-a/nodes  waited for");
  }

  @ParameterizedTest
  @CsvSource({"en, 60", "en, 80", "ja, 60", "ja, 80"})
  void noRowIsWiderThanTheTerminal(Locale language, int columns) {
    RunText text = new RunText(new RunText.Style(language, true, ZoneOffset.UTC, columns, false));
    assertThat(
            WrappedText.of(text.render(asking(), NOW) + text.render(held(), NOW), columns).lines())
        .allSatisfy(row -> assertThat(WrappedText.width(row)).as(row).isLessThanOrEqualTo(columns));
  }

  private static StepView step(
      String path, int depth, String kind, String title, StepState state, Text detail) {
    Optional<Instant> never = Optional.empty();
    return new StepView(path, depth, kind, title, "", state, detail, 0, never, never);
  }

  @Test
  void theTreeTellsStepsByTheirTitlesAndShowsConditionsOnlyWithDetails() {
    Text since = Text.of("run.since", "size(vars.fixes) == 0");
    List<StepView> steps =
        List.of(
            step("assert-1", 0, "assert", "assert-1", StepState.DONE, Text.EMPTY),
            step("nothing", 0, "finish", "nothing", StepState.SKIPPED, since),
            step(
                "choose-1",
                0,
                "choose",
                "choose-1",
                StepState.DONE,
                Text.of("choice.because", "a == b")),
            step("aws", 1, "block", "Ask AWS", StepState.SKIPPED, since),
            step("fix/assert-2", 0, "assert", "", StepState.HELD, Text.literal("Pods are left.")));
    RunView view = view("", RunState.HELD, List.of(), "", List.of(), List.of(), steps);

    assertThat(english(ZoneOffset.UTC).tree(view, NOW).replaceAll("(?<=\\S) +", " "))
        .isEqualTo("  - skipped Ask AWS\n  ! held Pods are left.\n");
    assertThat(
            new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneOffset.UTC, 200, true))
                .tree(view, NOW))
        .contains("assert-1", "since size(vars.fixes) == 0 does not hold");
  }

  @Test
  void outsideTextCannotSteerTheTerminal() {
    RunView view = view("\u001b[2Jnode\u0007 is\nnot\u202e ready", RunState.RUNNING);
    assertThat(english(ZoneOffset.UTC).render(view, NOW))
        .contains("Wrong    \uFFFD[2Jnode\uFFFD is not\uFFFD ready\n");
  }

  private static RunText english(ZoneId zone) {
    return new RunText(new RunText.Style(Locale.ENGLISH, false, zone));
  }

  private static String golden(String name) {
    return ResourceText.of(RunTextTest.class, name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"en|[changed, not verified]", "ja|[変更済み・効果未確認]"})
  void aChangeThatIsNotVerifiedIsNotShownAsSuccess(String language, String state) {
    SortedMap<String, Object> json =
        Json.tree(stopped(RunState.DONE, Text.of("now.ended", "done", "It runs.")));
    json.put("verified", false);
    RunText text = new RunText(new RunText.Style(Locale.of(language), true, ZoneOffset.UTC));

    assertThat(text.render(Json.convert(json, RunView.class), List.of(), NOW))
        .contains(TerminalColour.WAITING.write(state, true))
        .doesNotContain("done: ", "完了: ");
  }
}
