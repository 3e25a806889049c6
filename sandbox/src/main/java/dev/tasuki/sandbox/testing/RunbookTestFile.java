package dev.tasuki.sandbox.testing;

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
 * @param problems errors and warnings of the file
 */
public record RunbookTestFile(
    SourceText source,
    Optional<RunbookTest> test,
    Optional<PinnedRunbook> runbook,
    List<Problem> problems) {

  static RunbookTestFile read(SourceText source, Library library) {
    Problems problems = new Problems();
    TestedRunbooks runbooks = library.tested();
    Optional<RunbookTest> test = RunbookTestParser.parse(source, runbooks, problems);
    boolean broken = problems.hasErrors();
    return new RunbookTestFile(
        source,
        test.filter(_ -> !broken),
        test.filter(_ -> !broken).flatMap(read -> runbooks.find(read.runbook())),
        Misreadings.named(problems.sorted(), new SourceTexts(List.of(source))));
  }

  /** The cases of these names; all if there are none. */
  public List<RunbookTestCase> cases(List<String> names) {
    return test.map(RunbookTest::cases).orElse(List.of()).stream()
        .filter(one -> names.isEmpty() || names.contains(one.name()))
        .toList();
  }
}
