package dev.tasuki.starter.agent;

import static dev.tasuki.starter.agent.AskedCardLayoutsTest.ASKED;
import static dev.tasuki.starter.agent.AskedCardLayoutsTest.SLACK;
import static dev.tasuki.starter.agent.AskedCardLayoutsTest.console;
import static dev.tasuki.starter.agent.AskedCardLayoutsTest.forUsers;
import static dev.tasuki.starter.agent.AskedCardLayoutsTest.waitingFor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.DiffLine;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.testing.SamplePreview;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the front ends show a script's preview. {@code PlanStory} follows one through a server. */
final class PreviewLayoutsTest {
  private static RunView asking(String ask, List<SortedMap<String, Object>> previews) {
    List<CoveredStep> steps =
        IntStream.range(0, previews.size())
            .mapToObj(at ->
                new CoveredStep(
                    "apply" + at,
                    "script.run",
                    Risk.DISRUPTIVE,
                    new TreeMap<>(Map.of("script", "run-the-tool", "preview", previews.get(at))),
                    new TreeMap<>(),
                    List.of(),
                    Text.unkeyed("none"),
                    Fidelity.NONE))
            .toList();
    return waitingFor(
        "questions",
        new SampleRequest("apply", 1, "sha256:ab", ask, "@sre", ASKED)
            .as(OpenApproval.class, steps));
  }

  private static RunView asking(SortedMap<String, Object> preview) {
    return asking("Apply?", List.of(preview));
  }

  private static List<Block> inChannel(RunView run) {
    return new ApprovalRequestMessage(Locale.ENGLISH, SLACK)
        .brief(run, run.open().approvals().getFirst());
  }

  private static Map<String, String> withAgents(RunView run) {
    Map<String, String> shown = new TreeMap<>(forUsers(run, Locale.ENGLISH));
    shown.put("MCP", Json.write(ObservedAnswers.Run.of(run, false)));
    return shown;
  }

  @ParameterizedTest
  @CsvSource({"en, To be destroyed or replaced, 1 to destroy", "ja, 削除または再作成されるもの, 削除 1 件"})
  void theLossComesBeforeTheCountsTheTextAndTheScript(Locale language, String loss, String count) {
    Map<String, String> shown =
        new TreeMap<>(forUsers(asking(SamplePreview.destroying("db.orders")), language));
    shown.forEach((name, text) ->
        assertThat(text)
            .as(name)
            .containsSubsequence(loss, "db.orders", count)
            .doesNotContain("moreLosses", "preview.txt"));
    assertThat(shown.remove("Web UI")).contains("--preview");
    shown.forEach((name, text) ->
        assertThat(text).as(name).containsSubsequence(count, "+ bucket", "run-the-tool"));
  }

  @Test
  void anUnknownCountIsNeverZeroAndAForecastSaysSo() {
    SortedMap<String, Object> preview = SamplePreview.without("destroyed");
    preview.put("forecast", true);
    withAgents(asking(preview))
        .forEach((name, text) ->
            assertThat(text)
                .as(name)
                .contains("does not say whether anything is destroyed", "may do other things")
                .contains("1 to add, 0 to change")
                .doesNotContain("to destroy", "To be destroyed"));
  }

  @Test
  void manyLossesAreCountedAndThoseOfOneStepHideNoneOfAnother() {
    List<String> pods = IntStream.range(0, 20).mapToObj(at -> "pod" + at).toList();
    RunView run =
        asking(
            "Apply?",
            List.of(
                SamplePreview.with(Map.of("destroyed", 50L, "losses", pods, "moreLosses", 30L)),
                SamplePreview.without("destroyed"),
                SamplePreview.destroying("db.orders")));
    withAgents(run)
        .forEach((name, text) ->
            assertThat(text).as(name).contains("at least 51", "db.orders", "and 41 more"));
  }

  @Test
  void onlyARequestThatDestroysHasARedButtonThatSaysSo() {
    assertThat(approveButton(SamplePreview.with(Map.of())).style()).isEqualTo("primary");
    Block.Button button = approveButton(SamplePreview.with(Map.of("destroyed", 3L)));
    assertThat(button.style()).isEqualTo("danger");
    assertThat(button.text().text()).isEqualTo("Approve and destroy");
    assertThat(button.confirm().orElseThrow().text().text())
        .startsWith("To be destroyed or replaced (3): The preview does not name them.");
  }

  private static Block.Button approveButton(SortedMap<String, Object> preview) {
    return inChannel(asking(preview)).stream()
        .filter(Block.Actions.class::isInstance)
        .map(it -> ((Block.Actions) it).elements().getFirst())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aTextThatSlackCutsNamesTheCommandIfThereIsNoConsole() {
    assertThat(Json.write(inChannel(asking(SamplePreview.with(Map.of())))))
        .doesNotContain("--preview");
    for (String text : List.of("+ line\n".repeat(31), "x".repeat(7_000))) {
      assertThat(Json.write(inChannel(asking(SamplePreview.with(Map.of("text", text))))))
          .contains("`tasuki show node-replace:prod-a:7f3ak29q5d --preview`");
    }
  }

  @Test
  void outsideTextIsEscapedAndManyPreviewsFitIntoAMessage() {
    String odd = "<!here> <i>`a`</i> \u001b[2J\u202e";
    SortedMap<String, Object> preview =
        SamplePreview.with(
            Map.of(
                "summary", odd.repeat(7),
                "losses", IntStream.range(0, 20).mapToObj(_ -> odd.repeat(7)).toList(),
                "text", (odd + "\n").repeat(250)));
    RunView run = asking("&".repeat(1_000), IntStream.range(0, 30).mapToObj(_ -> preview).toList());

    List<Block> blocks = inChannel(run);
    assertThat(SlackMessage.length(blocks)).isLessThanOrEqualTo(SlackMessage.LONGEST_BLOCKS);
    assertThat(Json.write(blocks)).contains("more previews are not shown here");
    assertThat(Json.write(blocks.stream().filter(it -> !(it instanceof Block.RichText)).toList()))
        .contains("• `&lt;!here&gt; &lt;i&gt;'a'");
    assertThat(console(run, Locale.ENGLISH)).doesNotContain("<i>");
    forUsers(run, Locale.ENGLISH)
        .forEach((name, text) -> assertThat(text).as(name).doesNotContain("\u001b", "\u202e"));
  }

  @Test
  void aRunThatHasOnlyPreviewedShowsItsPreviewAsItsResult() {
    SortedMap<String, Object> json = Json.tree(asking(SamplePreview.with(Map.of())));
    json.put("questions", List.of());
    json.put("state", RunState.DONE);
    json.put(
        "previews", List.of(Map.of("path", "plan", "preview", SamplePreview.destroying("db.a"))));
    RunView run = Json.convert(json, RunView.class);
    SlackMessage message = new RunMessage(Locale.ENGLISH, SLACK.pages()).of(run);
    assertThat(message.text()).contains("db.a");
    assertThat(
            List.of(
                message.blocks(),
                Json.write(ObservedAnswers.Run.of(run, false)),
                new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneOffset.UTC)).result(run)))
        .allSatisfy(text -> assertThat(text).containsSubsequence("destroyed", "db.a", "+ bucket"));
    assertThat(new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneOffset.UTC)).result(run))
        .containsSubsequence("+ bucket", "db.a");
  }

  @Test
  void theTextOfAGateKeepsItsLinesAndItsLengthAndSaysIfItWasCut() {
    String ask = "Apply?\n\n  first\n" + "x".repeat(980) + "end…";
    RunView run = asking(ask, List.of());
    assertThat(ask).hasSize(OpenApproval.LONGEST_ASK);
    assertThat(Json.write(inChannel(run))).contains("  first\\nx");
    assertThat(console(run, Locale.ENGLISH)).contains("  first\nx");
    forUsers(run, Locale.ENGLISH)
        .forEach((name, text) ->
            assertThat(text).as(name).contains("xend…", "was cut at 1,000 characters"));
    assertThat(Json.write(inChannel(asking("Apply? Or wait…", List.of()))))
        .doesNotContain("was cut");
  }

  @Test
  void anIndentedDashIsARemovalInAPlanButNotInAUnifiedDiff() {
    assertThat(DiffLine.of("-/+ resource\n  \u001b[31m-\u001b[0m name\r\n  ~ size"))
        .containsExactly(
            new DiffLine(DiffLine.Kind.REMOVED, "-/+ resource"),
            new DiffLine(DiffLine.Kind.REMOVED, "  - name"),
            new DiffLine(DiffLine.Kind.CHANGED, "  ~ size"));
    assertThat(DiffLine.of("   - name: api\n+  - name: web"))
        .map(DiffLine::kind)
        .containsExactly(DiffLine.Kind.OTHER, DiffLine.Kind.ADDED);
  }
}
