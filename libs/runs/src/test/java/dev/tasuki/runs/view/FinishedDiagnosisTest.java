package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.Triage;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FinishedDiagnosisTest {
  private static final Map<String, Object> PARAMETERS =
      Map.of("namespace", "shop", "pods", List.of("a", "b"), "pager", "", "most", 3);
  private static final String COMMAND =
      "./tasuki start node-replace --target prod-a -p most=3 -p namespace=shop -p pager="
          + " -p pods=a,b --mode execute\n";

  @Test
  void itShowsItsParametersAndTheCommandThatExecutesItInBothLanguages() {
    RunView view = diagnosis(RunState.DONE, Map.of());
    assertThat(text(view, Locale.ENGLISH))
        .contains(
            "\nparameters: most=3 namespace=shop pods=a,b\n",
            "Next     ./tasuki fix 7f3ak29q5d   (node-replace)\nOr       " + COMMAND);
    assertThat(text(view, Locale.JAPANESE))
        .contains("\nパラメーター: most=3 namespace=shop pods=a,b\n", COMMAND);
  }

  @Test
  void oneThatFoundNothingToDoOrHasExecutedOffersNoCommand() {
    assertThat(text(diagnosis(RunState.NO_ACTION, Map.of()), Locale.ENGLISH))
        .contains("namespace=shop")
        .doesNotContain("Next", "Waits for");
    assertThat(text(diagnosis(RunState.DONE, Map.of("mode", "execute")), Locale.ENGLISH))
        .doesNotContain("Next", "tasuki start");
  }

  @Test
  void whatATriageShortenedIsLeftToItsDefault() {
    RunView view =
        diagnosis(
            RunState.DONE,
            Map.of(
                "parameters",
                Map.of("node", "n1", "patience", "PT5S"),
                "triage",
                new Triage("triage", List.of("PT5S"))));
    assertThat(text(view, Locale.ENGLISH)).contains("prod-a -p node=n1 --mode execute");
  }

  @Test
  void aProposalIsShownWholeAndCannotControlTheTerminal() {
    String stored =
        "./tasuki start other -p 'text=\u001b[2J" + "x".repeat(600) + "' --mode execute";
    RunView view =
        diagnosis(
            RunState.HANDED_OVER,
            Map.of("proposals", List.of(new RunProposal("other", new TreeMap<>(), stored))));
    assertThat(text(view, Locale.ENGLISH))
        .contains(
            "Next     ./tasuki fix 7f3ak29q5d   (other)",
            "./tasuki start other",
            "x' --mode execute")
        .doesNotContain("\u001b", "x…", "start node-replace");
  }

  @Test
  void aLongFindingIsShownToItsEnd() {
    Text finding = Text.of("now.ended", "done", "A pod fails. ".repeat(70) + "Check its log.");
    SortedMap<String, Object> json = Json.tree(diagnosis(RunState.DONE, Map.of()));
    json.remove("now");
    json.put("nowText", finding);
    assertThat(text(Json.convert(json, RunView.class), Locale.ENGLISH)).contains(finding.english());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "it's $(false) `a` \"b\" !c; *",
        "a\n\tb\\n 'c'\u001b[2Jf",
        "全角　空白",
        "@file",
        "-h"
      })
  void aShellReadsTheValuesThatTheDiagnosisHad(String value) throws IOException {
    RunView view =
        diagnosis(RunState.DONE, Map.of("parameters", Map.of("text", value), "reason", value));
    String shown =
        text(view, Locale.ENGLISH).lines().filter(it -> it.startsWith("Or ")).findAny().get();
    Process shell = new ProcessBuilder("bash").start();
    try (OutputStream typed = shell.getOutputStream()) {
      typed.write(
          shown.replaceFirst("Or +./tasuki", "printf '%s\\\\0'").getBytes(StandardCharsets.UTF_8));
    }
    assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("\0-p\0text=" + value + "\0--reason=" + value + "\0--mode\0");
  }

  @Test
  void aFindingIsLaidOutInRowsInsteadOfItsParagraph() {
    Text paragraph = Text.translated("All of it in one paragraph.", "");
    RunFinding.FoundFault cause =
        new RunFinding.FoundFault(
            "crash",
            "shop",
            "Deployment/api",
            "api-1",
            "app",
            Text.translated("Revision 4 crashes.", "リビジョン 4 がクラッシュしています。"),
            List.of(Text.translated("12 × \u001b[2Jpanic", "")),
            Optional.of(Text.translated("It began with the failures.", "障害と同時に始まりました。")),
            Text.translated("A fix would roll back.", ""),
            "4",
            "3");
    RunFinding finding =
        new RunFinding(
            SampleRuns.START,
            List.of(paragraph),
            Optional.of(Text.translated("35% of requests fail.", "")),
            List.of(cause),
            List.of("Service/api", "Deployment/api"),
            List.of(),
            List.of(),
            List.of(),
            List.of(Text.translated("events", "")),
            Optional.empty());
    SortedMap<String, Object> json =
        Json.tree(diagnosis(RunState.DONE, Map.of("finding", finding, "fix", "Roll back api")));
    json.remove("now");
    json.put("nowText", Text.of("now.ended", "done", paragraph));
    RunView view = Json.convert(json, RunView.class);

    assertThat(text(view, Locale.ENGLISH))
        .contains(
            """
            Object     shop/Deployment/api
            Impact     35% of requests fail.
            Cause      Revision 4 crashes.
            Evidence   12 × \uFFFD[2Jpanic
            Basis      It began with the failures.
            Route      Service/api → Deployment/api
            Advice     A fix would roll back.
                       4 → 3
            Unchecked  events
            Inspect    kubectl describe Deployment/api -n shop
                       kubectl logs api-1 -c app -n shop
            Changed    nothing
            Next       ./tasuki fix 7f3ak29q5d   (Roll back api)
            """)
        .doesNotContain(paragraph.english());
    assertThat(text(view, Locale.JAPANESE))
        .containsPattern("原因 +リビジョン 4 が")
        .containsPattern("裏付け +障害と同時に");
  }

  @ParameterizedTest
  @CsvSource({
    "DONE, diagnose, false",
    "HANDED_OVER, execute, false",
    "NO_ACTION, execute, false",
    "DONE, execute, true"
  })
  void onlyAnExecutionThatIsDoneIsGreen(RunState state, String mode, boolean green) {
    String shown =
        new RunText(new RunText.Style(Locale.ENGLISH, true, ZoneOffset.UTC))
            .render(diagnosis(state, Map.of("mode", mode)), SampleRuns.NOW);

    assertThat(shown.contains("\u001b[32m")).isEqualTo(green);
  }

  private static RunView diagnosis(RunState state, Map<String, Object> fields) {
    SortedMap<String, Object> json = Json.tree(SampleRuns.view("", state));
    json.put("mode", "diagnose");
    json.put("parameters", PARAMETERS);
    json.putAll(fields);
    return Json.convert(json, RunView.class);
  }

  private static String text(RunView view, Locale language) {
    return new RunText(new RunText.Style(language, false, ZoneOffset.UTC))
        .render(view, SampleRuns.NOW);
  }
}
