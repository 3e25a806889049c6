package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.values.error.RunbookError;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loading only the shipped files that tests need changes neither their runbooks nor a hint. */
final class RunbookTestSuiteTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"node-replace", "workload-diagnose", "incident-initial-response"})
  void aShippedRunbookIsTheOneOfTheWholeLibrary(String id) {
    RunbookTestFile file = RunbookTestSuite.read(List.of(Path.of(id)), List.of()).getFirst();

    assertThat(file.runbook().orElseThrow().digest())
        .isEqualTo(Library.shipped().find(id).orElseThrow().pin().digest());
  }

  @Test
  void aRunbookThatUsesNoShippedFileLoadsNone() {
    RunbookTestFile file = written(WrittenFiles.WEEK, "a-week");

    assertThat(file.runbooks().ids()).containsExactly("a-week");
  }

  @Test
  void aMistypedShippedRunbookIsProposed() {
    assertThat(hints(written(WrittenFiles.WEEK, "node-replce")))
        .contains("did you mean \"node-replace\"?");
  }

  @Test
  void aMistypedShippedRunbookInAStepIsProposed() {
    String runbook = WrittenFiles.WEEK + "  - id: child\n    run: node-replce\n";

    assertThat(hints(written(runbook, "a-week"))).contains("did you mean \"node-replace\"?");
  }

  @Test
  void anIdThatIsWrittenWithAnEscapeIsFound() {
    RunbookTestFile file = written(WrittenFiles.WEEK, "\"node\\x2dreplace\"");

    assertThat(file.runbooks().ids()).containsAll(ShippedFiles.folders().keySet());
    assertThat(file.problems()).noneMatch(one -> one.code() == RunbookError.RUNBOOK_UNKNOWN);
  }

  private RunbookTestFile written(String runbook, String tested) {
    return new WrittenFiles(folder)
        .with("a-week.yaml", runbook)
        .with("a-week.test.yaml", "test: %s\ncases: []\n".formatted(tested))
        .test();
  }

  private static String hints(RunbookTestFile file) {
    return file.problems().stream()
        .flatMap(problem -> problem.hintText().stream())
        .map(hint -> hint.in(Locale.ENGLISH))
        .toList()
        .toString();
  }
}
