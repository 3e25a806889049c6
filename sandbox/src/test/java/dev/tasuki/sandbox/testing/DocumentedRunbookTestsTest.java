package dev.tasuki.sandbox.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sandbox.testing.result.CaseResult;
import dev.tasuki.sandbox.testing.result.RunbookTestText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** What docs/write/testing-runbooks.md shows is what runs. */
final class DocumentedRunbookTestsTest {
  private static final Path DOCS = Path.of("..", "docs");

  @Test
  void theExampleOfThePageRunsAndPasses() throws Exception {
    Path example = DOCS.resolve("examples").resolve("node-drain.test.yaml");
    assertThat(Files.readString(DOCS.resolve("write/testing-runbooks.md")))
        .contains(Files.readString(example));
    RunbookTestFile file = RunbookTestSuite.read(List.of(example), List.of()).getFirst();
    assertThat(file.problems()).isEmpty();
    RunbookTestText text = new RunbookTestText(Locale.ENGLISH, false);
    try (RunbookTestRunner runner = new RunbookTestRunner()) {
      assertThat(file.cases(List.of()))
          .isNotEmpty()
          .allSatisfy(
              one -> {
                CaseResult result = runner.play(file.runbook().orElseThrow(), one);
                assertThat(result.passed()).as(text.result(result)).isTrue();
              });
    }
  }
}
