package dev.tasuki.incidents.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class DrillFileTest {
  private static final String HEAD = "drill: a\ntarget: t\nabort-word: stop\n";

  private static List<String> told(String text) {
    Problems problems = new Problems();
    assertThat(DrillFile.read(new SourceText("s.yaml", text), problems)).isEmpty();
    assertThat(problems.sorted())
        .allSatisfy(one -> assertThat(one.text().in(Locale.JAPANESE)).isNotEqualTo(one.message()));
    return problems.sorted().stream()
        .map(one -> one.place().line() + ": " + one.message())
        .toList();
  }

  @Test
  void theScenarioOfTheManualIsRightAndTravelsAsJson() throws IOException {
    String page = Files.readString(Path.of("../../docs/respond/drills.md"));
    int begin = page.indexOf("drill: node-lost-at-night");
    Problems problems = new Problems();
    DrillScenario scenario =
        DrillFile.read(
                new SourceText("s.yaml", page.substring(begin, page.indexOf("```", begin))),
                problems)
            .orElseThrow(() -> new AssertionError(problems.sorted()));
    assertThat(scenario.injects())
        .hasSize(6)
        .endsWith(
            new Inject.Press(Duration.ofMinutes(20), "Is it true that payments are failing?"));
    assertThat(scenario.abortedBy(" ひまわり")).isTrue();
    assertThat(Json.read(Json.write(scenario), DrillScenario.class)).isEqualTo(scenario);
  }

  @Test
  void injectsAreSortedAndEveryTargetIsKnown() {
    String text =
        HEAD
            + """
            injects:
              - { at: 5m, alert: { title: x } }
              - { at: 1m, fault: { runbook: r, target: u, restore: { runbook: s, target: v } } }
            """;
    DrillScenario scenario =
        DrillFile.read(new SourceText("s.yaml", text), new Problems()).orElseThrow();
    assertThat(scenario.injects().getFirst()).isInstanceOf(Inject.Fault.class);
    assertThat(scenario.targets()).containsExactly("t", "u", "v");
  }

  @Test
  void plantedLogsAreAFaultOnATargetThatHasToBeMarked() {
    String injects = "injects:\n  - { at: 1m, alert: { title: x } }\n  - { at: 0s, logs: { %s } }";
    DrillScenario scenario =
        DrillFile.read(
                new SourceText(
                    "s.yaml",
                    HEAD + injects.formatted("group: /a, stream: b, lines: [c, 4], target: u")),
                new Problems())
            .orElseThrow();
    assertThat(scenario.targets()).containsExactly("t", "u");
    assertThat(((Inject.Fault) scenario.injects().getFirst()).start().parameters())
        .containsEntry("lines", List.of("c", "4"));
    assertThat(told(HEAD + injects.formatted("group: a b, stream: 'c:d', lines: []")))
        .containsExactly(
            "6: group is out of bounds", "6: stream is out of bounds", "6: lines is out of bounds");
  }

  @Test
  void allMistakesAreToldAtOnce() {
    assertThat(
            told(
                """
                drill: a
                target: t
                abort-word: no
                duration: 5h
                injects:
                  - { at: 6h, sign: "" }
                  - { at: 1m, sign: a, press: b }
                  - { at: 1m, alert: { title: x, color: red } }
                """))
        .containsExactly(
            "3: abort-word is out of bounds",
            "4: duration is out of bounds",
            "6: this inject comes when the drill is over",
            "6: sign is out of bounds",
            "7: an inject is exactly one of: fault, logs, alert, sign, absent, press",
            "8: \"alert\" has no key \"color\"");
  }

  @Test
  void somebodyHasToBeCalledBeforeAnythingIsTold() {
    assertThat(told(HEAD + "injects: []"))
        .containsExactly("4: no inject is an alert, so nobody is paged");
    assertThat(told(HEAD + "injects: [{ at: 0s, sign: a }, { at: 1m, alert: { title: x } }]"))
        .containsExactly(
            "4: this inject comes before the first alert, when there is no incident to tell");
    assertThat(told("[1]")).hasSize(1);
  }
}
