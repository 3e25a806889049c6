package dev.tasuki.testrunner;

import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTest;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runbook.testing.RunbookTestParser;
import dev.tasuki.runbook.testing.TestedRunbooks;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.Misreadings;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.util.List;
import java.util.Optional;

/**
 * One file of tests, read.
 *
 * @param test absent if it cannot be run
 * @param runbook present with the test
 * @param runbooks give the variant for the target of each case
 * @param problems errors and warnings of the file
 */
public record RunbookTestFile(
    SourceText source,
    Optional<RunbookTest> test,
    Optional<PinnedRunbook> runbook,
    TestedRunbooks runbooks,
    List<Problem> problems) {

  static RunbookTestFile read(SourceText source, Library library) {
    Problems problems = new Problems();
    TestedRunbooks runbooks = library.tested();
    Optional<RunbookTest> test = RunbookTestParser.parse(source, runbooks, problems);
    if (test.isEmpty()) {
      // Its runbook may have been left out for them.
      library.problemsOfSettings().values().forEach(problems::addAll);
    }
    boolean broken = problems.hasErrors();
    return new RunbookTestFile(
        source,
        test.filter(_ -> !broken),
        test.filter(_ -> !broken).flatMap(read -> runbooks.find(read.runbook())),
        runbooks,
        Misreadings.named(problems.sorted(), new SourceTexts(List.of(source))));
  }

  /** The runbook with the settings that hold for the target of this case. */
  public PinnedRunbook runbookOf(RunbookTestCase one) {
    return runbooks.find(test.orElseThrow().runbook(), one.target()).orElseThrow();
  }

  /** The cases of these names; all if there are none. */
  public List<RunbookTestCase> cases(List<String> names) {
    return test.map(RunbookTest::cases).orElse(List.of()).stream()
        .filter(one -> names.isEmpty() || names.contains(one.name()))
        .toList();
  }
}
