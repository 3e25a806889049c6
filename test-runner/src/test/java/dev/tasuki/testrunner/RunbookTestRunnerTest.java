package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.testrunner.result.RunbookTestText;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunbookTestRunnerTest {
  private static final String GIVEN =
      """
      test: cordon-it
      given:
        target: { name: prod-a }
        params: { node: n1 }
        answers: { look: { name: n1, ready: true } }
        responders: [ { at: group, by: hanako, approve: true, after: 2m } ]
      cases:
      """;

  @TempDir Path folder;

  private List<CaseResult> play(String runbook, String test) {
    RunbookTestFile file =
        new WrittenFiles(folder).with("r.yaml", runbook).with("r.test.yaml", test).test();
    assertThat(file.problems()).isEmpty();
    List<CaseResult> results = new ArrayList<>();
    file.cases(List.of())
        .forEach(one -> results.add(RunbookTestRunner.play(file.runbook().orElseThrow(), one)));
    return results;
  }

  private CaseResult one(String runbook, String test) {
    List<CaseResult> results = play(runbook, test);
    assertThat(results).hasSize(1);
    return results.getFirst();
  }

  private String text(CaseResult result) {
    CaseResult timeless =
        new CaseResult(result.test(), result.view(), result.findings(), Duration.ofMillis(120));
    return new RunbookTestText(Locale.ENGLISH, false)
        .result(timeless)
        .replace(folder.toString(), "FOLDER")
        .replaceAll("\\.\\d{3}Z", "Z");
  }

  private static String golden(String name) {
    return ResourceText.of(RunbookTestRunnerTest.class, name);
  }

  @ParameterizedTest
  @CsvSource({
    "first a b c d last, true",
    // The order that 0.5.0 gave.
    "first a b d c last, true",
    "a first b c d last, false",
    "first a b c last d, false",
    "first a b c c last, false",
    "first a b c last, false"
  })
  void onlyStepsThatRanAtOneMomentMayBeListedInAnyOrder(String order, boolean passes) {
    String runbook =
        """
        runbook: tell-all
        title: Tell everybody
        category: node
        owner: "@sre"
        target: cluster
        steps:
          - { id: first, POST }
          - parallel: [ { id: a, POST }, { id: b, POST }, { id: c, POST }, { id: d, POST } ]
          - { id: last, POST }
        """
            .replace(
                "POST",
                "action: slack.post, with: { channel: C012AB3CD, text: hi }, undo: { none: Said. }");
    String test =
        """
        test: tell-all
        given: { target: { name: prod-a } }
        cases: [ { name: all hear it, expect: { outcome: done, ran: [%s] } } ]
        """
            .formatted(order.replace(" ", ", "));

    assertThat(one(runbook, test).findings()).hasSize(passes ? 0 : 1);
  }

  @Test
  void aCaseThatComesOutAsExpectedPasses() {
    CaseResult result =
        one(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - name: it is cordoned
                    expect:
                      outcome: done
                      ran: [cordon, post]
                      reads: [look]
                      asked: [group]
                      states: { look: done, group: done }
                      within: 3m
                """);
    assertThat(result.findings()).isEmpty();
  }

  @Test
  void peopleDoAStepByHandAndRetryOneWithOtherInputs() {
    CaseResult result =
        one(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - name: looked by hand, posted elsewhere
                    answers:
                      look: { error: denied }
                      post: [ { error: denied }, {} ]
                    responders:
                      - { at: look, by: taro, choose: done, fields: { ready: "true" }, proof: T-1 }
                      - { at: group, by: hanako, approve: true }
                      - { at: post, by: taro, choose: retry, input: { text: "in vain" } }
                      - { at: group, by: hanako, approve: true }
                    expect:
                      outcome: done
                      ran: [cordon, post]
                      asked: [group, group]
                """);
    assertThat(result.findings()).isEmpty();
  }

  @Test
  void whatDiffersIsShownWithItsPlaceTheDifferenceAndTheStepTree() throws IOException {
    CaseResult result =
        one(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - name: everything is wrong
                    answers: { post: { error: denied } }
                    responders:
                      - { at: group, by: hanako, approve: true }
                      - { at: post, by: taro, choose: abort, reason: no channel }
                    expect:
                      outcome: done
                      message: all went well
                      ran: [post, cordon]
                      undone: []
                      asked: []
                      states: { cordon: failed }
                      within: 0s
                """);
    assertThat(text(result)).isEqualTo(golden("everything-is-wrong.txt"));
  }

  @Test
  void aWaitOfAWeekIsSkipped() {
    String cases =
        """
        test: a-week
        given: { answers: { look: { items: [] } } }
        cases:
          - { name: a week, expect: { outcome: done, within: 169h } }
          - { name: not in a day, expect: { outcome: done, within: 1d } }
        """;
    List<CaseResult> results = play(WrittenFiles.WEEK, cases);
    assertThat(results.getFirst().findings()).isEmpty();
    assertThat(results.getLast().findings())
        .singleElement()
        .satisfies(finding -> assertThat(finding.actual()).isEqualTo("7d"));
  }

  @Test
  void anActionThatTheTestDoesNotAnswerFailsItAndShowsItsInput() {
    CaseResult result =
        one(
            WrittenFiles.CORDON,
            """
            test: cordon-it
            cases:
              - { name: silent, params: { node: n1 }, expect: { ran: [] } }
            """);
    assertThat(text(result))
        .contains("the test has no answer for \"look\" (kubernetes.get)")
        .contains("{\"kind\":\"Node\",\"name\":\"n1\"}");
  }

  @Test
  void aQuestionThatNobodyAnswersFailsTheCaseAndSoDoesAPersonWhoIsNeverAsked() {
    List<CaseResult> results =
        play(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - { name: nobody, responders: [], expect: { asked: [group] } }
                  - name: too many
                    answers: { look: { ready: false } }
                    expect: { outcome: refused }
                """);
    assertThat(text(results.get(0)))
        .contains("the gate at \"group\" asks: Cordon n1? (no responder in the test answers it)");
    assertThat(text(results.get(1))).contains("hanako at \"group\" was never asked");
  }

  private static final String BESIDE =
      """
      runbook: beside
      title: Two things at once
      category: node
      owner: "@sre"
      target: cluster
      steps:
        - parallel:
            - steps:
                - id: form
                  ask: { text: Well?, who: ["@sre"] }
                - finish: { outcome: done, message: Said. }
            - id: broken
              action: tcp.probe
              with: { host: db, port: 1 }
              evidence: Whether it answers
      """;

  @Test
  void aStepIsRepeatedIfItsOwnProbeFindsNothingButNotIfThatProbeFails() {
    List<CaseResult> results =
        play(
            """
            runbook: pause
            target: cluster
            steps:
              - id: pause
                gate: Pause?
                kubernetes.rollout: { op: restart, kind: Deployment, namespace: shop, name: web }
                probe:
                  action: http.probe
                  with: { url: "https://shop.example.com/restarts/1" }
                  happened: result.ok
                undo: { none: It stays. }
              - { id: up, http.probe: { url: "https://shop.example.com" }, until: result.ok, within: 1m }
            """,
            """
            test: pause
            given:
              target: { name: prod-a }
              answers: { pause: { crash: before, then: {} }, up: { ok: true } }
              responders: [ { at: pause, by: hanako, approve: true } ]
            cases:
              - name: not found
                answers: { pause/probe: { ok: false, status: 404 } }
                expect: { outcome: done }
              - name: not up yet
                answers: { pause/probe: { ok: false, status: 503 } }
                more-responders: [ { at: pause, by: hanako, choose: abort, leave: true, reason: unknown } ]
                expect: { outcome: aborted }
            """);

    assertThat(results).hasSize(2).allSatisfy(it -> assertThat(it.passed()).as(text(it)).isTrue());
  }

  /** Each of these waited for ever for a clock that nobody let go on. */
  @Test
  void aCaseEndsAlsoWherePeopleWouldComeAfterItsEnd() {
    List<CaseResult> results =
        play(
            BESIDE,
            """
            test: beside
            given: { target: { name: prod-a }, answers: { broken: { error: denied } } }
            cases:
              - name: nobody answers the held branch
                responders: [ { at: form, by: hanako, answer: {}, after: 10m } ]
                expect: { outcome: done }
              - name: the run is over before the second one comes
                responders:
                  - { at: form, by: hanako, answer: {}, after: 10m }
                  - { at: broken, by: taro, choose: retry, after: 20m }
                expect: { outcome: done }
              - name: and the clock still goes on in the next case
                answers: { broken: { ok: true } }
                responders: [ { at: form, by: hanako, answer: {}, after: 30m } ]
                expect: { outcome: done }
            """);
    assertThat(text(results.get(0)))
        .contains("the run is held at \"broken\"", "(no responder in the test answers it)");
    assertThat(text(results.get(1))).contains("taro came too late to \"broken\"");
    assertThat(results.get(2).findings()).isEmpty();
  }

  @Test
  void inputsThatTheActionRefusesAreRefusedInATestToo() {
    CaseResult result =
        one(
            """
            runbook: bounds
            title: A port of somebody
            category: node
            owner: "@sre"
            target: cluster
            parameters:
              port: { type: int }
            steps:
              - id: look
                action: tcp.probe
                with: { host: db, port: "${params.port}" }
              - finish: { outcome: done, message: "${steps.look.ok}" }
            """,
            """
            test: bounds
            given: { target: { name: prod-a }, params: { port: 99999 }, answers: { look: { ok: true } } }
            cases:
              - { name: no such port, expect: { outcome: done } }
            """);
    assertThat(text(result)).contains("tcp.probe cannot be called", "\"port\"", "65535");
  }

  @Test
  void aRunThatWouldWaitForEverFailsItsCase() {
    CaseResult result =
        one(
            """
            runbook: gated
            title: A change behind a gate
            category: node
            owner: "@sre"
            target: cluster
            steps:
              - { id: look, action: kubernetes.get, with: { kind: Node, name: n1 } }
              - { id: aside, gate: "Cordon ${steps.look.name}?", action: kubernetes.cordon, with: { node: n1 } }
            """,
            """
            test: gated
            cases:
              - name: held for ever
                answers: { look: { name: n1 }, aside: { error: denied } }
                responders: [ { at: aside, by: hanako, approve: true }, { at: aside, silent: true } ]
                expect: { ran: [] }
            """);

    assertThat(text(result)).contains("the run never ends");
  }

  @Test
  void aCaseGivesTheSameRunEveryTime() {
    List<CaseResult> results =
        play(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - { name: once, expect: { outcome: done } }
                  - { name: again, expect: { outcome: done } }
                """);

    assertThat(results.getFirst().view()).isPresent().isEqualTo(results.getLast().view());
  }

  @Test
  void whoAskedForTheRunCannotApproveItInATestEither() {
    CaseResult result =
        one(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - { name: own, requester: hanako, expect: { ran: [] } }
                """);
    assertThat(text(result)).contains("hanako was refused: TSK313");
  }

  @Test
  void listsOfAnswersAreOneForEachTryAndPassingFailureIsRetried() {
    CaseResult result =
        one(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - name: at last
                    answers:
                      kubernetes.cordon: [ { error: transient }, { error: throttled }, { uid: u1 } ]
                    expect: { outcome: done, ran: [cordon, post] }
                """);
    assertThat(result.findings()).isEmpty();
    assertThat(result.view().orElseThrow().steps())
        .filteredOn(step -> step.path().equals("cordon"))
        .singleElement()
        .satisfies(step -> assertThat(step.attempts()).isEqualTo(3));
  }

  @Test
  void anOutcomeThatNobodyKnowsIsAPersonsToSay() {
    CaseResult result =
        one(
            WrittenFiles.CORDON,
            GIVEN
                + """
                  - name: unknown
                    answers:
                      cordon: { crash: after }
                    expect: { outcome: done, ran: [cordon, post], failed-rollbacks: [] }
                """);
    assertThat(result.findings()).isEmpty();
  }
}
