package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.RunbookVersion;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a tired responder must not misread. */
class PlainWordsTest {
  private static final RunText TERMINAL =
      new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneId.of("Asia/Tokyo")));

  private static <T> T with(T value, Class<T> type, Map<String, Object> fields) {
    SortedMap<String, Object> json = Json.tree(value);
    json.putAll(fields);
    return Json.convert(json, type);
  }

  private static StepView step(String path, int depth, String kind, String title, StepState state) {
    String action = kind.equals("action") ? "script.run" : "";
    return SampleRuns.step(path, depth, kind, title, action, 0, 1, 1).withState(state);
  }

  private static RunView heldAtTheFifthHost(String name, StepState other) {
    HeldStep held =
        with(
            SampleRuns.held().open().held().getFirst(),
            HeldStep.class,
            Map.of("path", "hosts.4/restart"));
    return SampleRuns.view(
        "",
        RunState.HELD,
        List.of(),
        "",
        List.of(),
        List.of(held),
        List.of(
            step("hosts", 0, "foreach", "All hosts", StepState.RUNNING),
            step("hosts.4", 1, "item", ("hosts.4 " + name).strip(), StepState.RUNNING),
            step("hosts.4/restart", 2, "action", "Restart", StepState.HELD),
            step("hosts.5", 1, "item", "hosts.5 app-6", other),
            step("hosts.5/restart", 2, "action", "Restart", other)));
  }

  private static List<StepState> states(RunView run) {
    return ShownSteps.of(run, Locale.ENGLISH, UnaryOperator.identity()).stream()
        .map(it -> it.step().state())
        .toList();
  }

  @Test
  void aGroupIsHeldWithItsStepUnlessAnotherOneStillWorks() {
    assertThat(states(heldAtTheFifthHost("app-5", StepState.DONE)))
        .startsWith(StepState.HELD, StepState.HELD);
    assertThat(states(heldAtTheFifthHost("app-5", StepState.RUNNING)))
        .startsWith(StepState.RUNNING, StepState.HELD);
  }

  @ParameterizedTest
  @CsvSource({
    "app-5, app-5, app-5",
    "'', item 5, hosts.4/restart",
    "a; rm, a; rm, hosts.4/restart",
    "hosts, hosts, hosts.4/restart"
  })
  void aHeldStepNamesItsItemAndSoDoesItsCommandIfThatIsSafe(
      String name, String heading, String argument) {
    RunView run = heldAtTheFifthHost(name, StepState.DONE);

    assertThat(TERMINAL.held(run, run.open().held().getFirst()))
        .contains("Held at: Restart · " + heading + "\n")
        .contains("retry " + NextCommand.shortId(run) + " " + argument + " ");
  }

  @ParameterizedTest
  @CsvSource({
    "drain, true",
    "undo, true",
    "drain/undo, false",
    "hosts.4/drain/undo/action-1, false"
  })
  void anAbortWithUndoIsNotOfferedDuringARollback(String path, boolean offered) {
    RunView sample = SampleRuns.held();
    HeldStep held = with(sample.open().held().getFirst(), HeldStep.class, Map.of("path", path));
    RunView run = with(sample, RunView.class, Map.of("held", List.of(Json.tree(held))));

    String text = TERMINAL.held(run, held);

    assertThat(RollbackPreview.choicesOfAnAbort(run).contains("undo")).isEqualTo(offered);
    assertThat(text).contains(" --leave ");
    assertThat(text.contains(" --undo ")).as(text).isEqualTo(offered);
  }

  @ParameterizedTest
  @CsvSource({
    "action, http.request, flags/flip, Send an HTTP request (flip)",
    "action, acme.flag, flip, Run acme.flag (flip)",
    "wait, '', settle, a wait (settle)",
    "ask, '', pick, a form (pick)",
    "action, kubernetes.cordon, cordon, Cordon the node",
    "action, http.request, action-2, Send an HTTP request",
    "wait, '', wait-1, a wait"
  })
  void anUntitledStepIsCalledByTheIdThatItsAuthorGaveIt(
      String kind, String action, String path, String name) {
    assertThat(
            StepHeading.text(SampleRuns.step(path, 0, kind, "", action, 0, 1, 1), Locale.ENGLISH))
        .isEqualTo(name);
  }

  @Test
  void everyTimeHasItsZone() {
    assertThat(TERMINAL.render(SampleRuns.held(), SampleRuns.NOW))
        .contains("12:01:10 JST")
        .doesNotContainPattern("\\d\\d:\\d\\d:\\d\\d(?! JST)");
  }

  @Test
  void aCronExpressionIsNoReason() {
    RunView run =
        with(
            SampleRuns.held(),
            RunView.class,
            Map.of(
                "requester", new Person("schedule:disks", List.of()), "reason", "*/3 * * * * UTC"));

    assertThat(RunCard.of(run, Locale.ENGLISH).reason()).isEmpty();
    assertThat(run.reasonForExecution()).isEqualTo("schedule:disks");
  }

  @Test
  void aHealthyCheckSaysThatItFoundNothing() {
    Text now = Text.of("now.ended", "done", Text.of("ending.all-done"));
    RunView run =
        with(
            SampleRuns.view("", RunState.DONE),
            RunView.class,
            Map.of("mode", Mode.DIAGNOSE, "now", now.english(), "nowText", now));

    assertThat(FindingCard.of(run, Locale.ENGLISH).orElseThrow().cause())
        .startsWith("No problem was found.");
  }

  @Test
  void aUserWhoIsExcludedTwiceIsNamedOnce() {
    RunView run = SampleRuns.asking();
    OpenApproval request =
        with(
            run.open().approvals().getFirst(),
            OpenApproval.class,
            Map.of(
                "excluded",
                List.of(
                    new ExcludedApprover("carol", ExcludedApprover.Why.FORM, "pick"),
                    new ExcludedApprover("carol", ExcludedApprover.Why.REQUESTER, ""))));

    assertThat(ApprovalCard.of(run, request, Locale.ENGLISH, UnaryOperator.identity()).toString())
        .containsOnlyOnce("carol")
        .contains("carol, who asked for the run");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "COMMIT of acme/runbooks:main|acme/runbooks:main のコミット 7796e20e079f",
        "COMMIT@0123456789ab by ren|バンドル 7796e20e079f@0123456789ab（署名者 ren）",
        "v1-beta@0123456789ab by ren, in COMMIT of a:b|"
            + "バンドル v1-beta@0123456789ab（署名者 ren） · a:b のコミット 7796e20e079f",
        "something else|something else"
      })
  void theVersionOfARunbookIsShortAndTranslated(String signed, String shown) {
    String commit = "7796e20e079f6a2d04d9e75cf40d090e34a09b68";

    assertThat(RunbookVersion.of(signed.replace("COMMIT", commit)).in(Locale.JAPANESE))
        .isEqualTo(shown);
  }
}
