package dev.tasuki.runbook.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.Expectations.Wanted;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.testing.JapaneseProblems;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class RunbookTestParserTest {
  private static final Path INVALID = Path.of("src/test/resources/trials/invalid");
  private static final Library LIBRARY = Library.load(List.of(), StandardCatalogue.get());
  private static final TestedRunbooks RUNBOOKS = LIBRARY.tested();

  private static String problems(SourceText source) {
    Problems problems = new Problems();
    var _ = RunbookTestParser.parse(source, RUNBOOKS, problems);
    JapaneseProblems.assertTranslated(problems.sorted());
    return ProblemRenderer.text(problems.sorted(), (_, number) -> source.line(number));
  }

  @TestFactory
  Stream<DynamicTest> everyMistakeIsToldAsExpected() throws IOException {
    try (Stream<Path> folders = Files.list(INVALID)) {
      return folders.sorted().toList().stream()
          .map(folder ->
              DynamicTest.dynamicTest(folder.getFileName().toString(), () -> told(folder)));
    }
  }

  private static void told(Path folder) throws IOException {
    SourceText source = new SourceText("test.yaml", Files.readString(folder.resolve("test.yaml")));
    Path expected = folder.resolve("expected.txt");
    if (Boolean.getBoolean("tasuki.write-fixtures")) {
      Files.writeString(expected, problems(source));
    }
    assertThat(problems(source)).isNotEmpty().isEqualTo(Files.readString(expected));
  }

  @Test
  void theShippedTestsAreReadWithoutAnyProblem() {
    for (SourceText source : Library.shippedTests()) {
      assertThat(problems(source)).isEmpty();
    }
    assertThat(Library.shippedTests()).isNotEmpty();
  }

  private static TestedRunbooks only(String runbook) {
    SortedMap<String, CheckedRunbook> checked =
        FilesChecker.check(
                List.of(List.of(new SourceText("r.yaml", runbook))), StandardCatalogue.get())
            .runbooks();
    return new TestedRunbooks() {
      @Override
      public Optional<PinnedRunbook> find(String id) {
        return Optional.ofNullable(checked.get(id)).map(CheckedRunbook::pin);
      }

      @Override
      public List<String> ids() {
        return List.copyOf(checked.keySet());
      }
    };
  }

  @Test
  void textOfATestKeepsItsLettersToo() {
    Problems problems = new Problems();
    TestedRunbooks runbooks =
        only(
            """
            runbook: release
            title: Which release?
            category: deploy
            owner: "@sre"
            target: cluster
            parameters:
              release: { type: string }
              parts: { type: list, of: string }
            steps:
              - id: pod
                action: kubernetes.get
                with: { kind: Pod, namespace: shop, name: api }
              - id: pick
                ask: { text: Which?, who: ["@sre"], fields: { commit: { type: string } } }
              - finish: { outcome: done, message: "${steps.pod.nodeName} ${params.release} ${steps.pick.commit} ${size(params.parts)}" }
            """);
    RunbookTest test =
        RunbookTestParser.parse(
                new SourceText(
                    "t.yaml",
                    """
                    test: release
                    given: { params: { release: 1.10, parts: [0012, 83e20] } }
                    cases:
                      - name: a case
                        answers: { pod: { nodeName: 0x10, labels: { zone: 007 }, restarts: 3 } }
                        responders: [ { at: pick, by: hanako, answer: { commit: 12e34 } } ]
                        expect: { outcome: done }
                    """),
                runbooks,
                problems)
            .orElseThrow();
    assertThat(problems.sorted()).isEmpty();
    RunbookTestCase one = test.cases().getFirst();
    assertThat(one.parameters())
        .containsEntry("release", "1.10")
        .containsEntry("parts", List.of("0012", "83e20"));
    assertThat(one.answers().toString()).contains("nodeName=0x10", "zone=007", "restarts=3");
    assertThat(one.people().toString()).contains("commit=12e34");
  }

  @Test
  void anErrorAloneIsAFailureEvenIfTheAnswerHasSuchAField() {
    Problems problems = new Problems();
    TestedRunbooks runbooks =
        only(
            """
            runbook: reach
            title: Is it there?
            category: node
            owner: "@sre"
            target: cluster
            steps:
              - id: look
                action: tcp.probe
                with: { host: db, port: 1 }
              - finish: { outcome: done, message: "${steps.look.ok}" }
            """);
    RunbookTest test =
        RunbookTestParser.parse(
                new SourceText(
                    "t.yaml",
                    """
                    test: reach
                    cases:
                      - name: a case
                        answers:
                          look:
                            - { error: denied }
                            - { error: transient, message: No route. }
                            - { error: connection refused }
                            - { ok: false, error: denied }
                        expect: { outcome: done }
                    """),
                runbooks,
                problems)
            .orElseThrow();
    assertThat(problems.sorted()).isEmpty();
    assertThat(test.cases().getFirst().answers().get("look"))
        .extracting(reply -> reply.getClass().getSimpleName())
        .containsExactly("Fails", "Fails", "Says", "Says");
  }

  @Test
  void whatACaseSaysWinsOverWhatIsGiven() {
    Problems problems = new Problems();
    RunbookTest test =
        RunbookTestParser.parse(
                new SourceText(
                    "t.yaml",
                    """
                    test: node-replace
                    given:
                      mode: diagnose
                      now: 2026-11-22T09:00:00Z
                      params: { node: n1, patience: 1m }
                      answers: { fleet: { items: [] }, recovers: { ready: true } }
                      responders: [ { at: replace, by: hanako, approve: true } ]
                    cases:
                      - { name: as given, expect: { outcome: done } }
                      - name: its own
                        mode: execute
                        params: { node: n2 }
                        answers: { recovers: [ { ready: false }, { error: denied } ] }
                        responders: []
                        expect: { ran: [], within: 1h30m }
                    """),
                RUNBOOKS,
                problems)
            .orElseThrow();
    assertThat(problems.sorted()).isEmpty();
    RunbookTestCase given = test.cases().get(0);
    RunbookTestCase own = test.cases().get(1);
    assertThat(given.mode()).isEqualTo(Mode.DIAGNOSE);
    assertThat(given.begins()).isEqualTo(Instant.parse("2026-11-22T09:00:00Z"));
    assertThat(given.people()).hasSize(1);
    assertThat(given.expect().outcome().map(Wanted::value)).contains(RunState.DONE);
    assertThat(given.target().name()).isEqualTo("test-cluster");
    assertThat(own.mode()).isEqualTo(Mode.EXECUTE);
    assertThat(own.parameters())
        .containsEntry("node", "n2")
        .containsEntry("patience", "PT1M")
        .containsEntry("steady", "PT5M");
    assertThat(own.answers()).containsKeys("fleet", "recovers");
    assertThat(own.answers().get("recovers"))
        .hasSize(2)
        .last()
        .isEqualTo(new Reply.Fails(RunbookError.TARGET_DENIED, Text.of("test.default-reason")));
    assertThat(own.people()).isEmpty();
    assertThat(own.expect().within().map(Wanted::value)).contains(Duration.ofMinutes(90));
    assertThat(own.expect().failedRollbacks().value()).isEmpty();
  }

  /** A mutation of a good file gives problems or a test, never an exception. */
  @Test
  void rubbishGivesProblemsAndNeverAnException() {
    byte[] good = Library.shippedTests().getFirst().content().getBytes(StandardCharsets.UTF_8);
    long seed = 20_261_122;
    Random random = new Random(seed);
    int broken = 0;
    for (int i = 0; i < 300; i++) {
      byte[] bytes = good.clone();
      for (int j = 0; j <= random.nextInt(4); j++) {
        bytes[random.nextInt(bytes.length)] = (byte) (32 + random.nextInt(95));
      }
      Problems problems = new Problems();
      Optional<SourceText> source = SourceText.decode("t.yaml", bytes, problems);
      Optional<RunbookTest> test =
          source.flatMap(text -> RunbookTestParser.parse(text, RUNBOOKS, problems));
      List<Problem> found = problems.sorted();
      assertThat(test.isPresent() || !found.isEmpty()).as("seed %d, round %d", seed, i).isTrue();
      broken += found.isEmpty() ? 0 : 1;
    }
    assertThat(broken).isPositive();
  }
}
