package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.testing.LongSuite;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The simulation agrees with the real workflow: on one case of each shipped runbook, or on all. */
@Tag(LongSuite.RANDOM)
final class ShippedCasesOnTemporalIT {
  @TestFactory
  Stream<DynamicTest> aCaseComesToTheSameInBothEngines() {
    Library library = Library.shipped();
    BothEngines engines = new BothEngines();
    return Library.shippedTests().stream()
        .map(source -> RunbookTestFile.read(source, library))
        .flatMap(file ->
            compared(file)
                .map(one ->
                    DynamicTest.dynamicTest(
                        file.test().orElseThrow().runbook() + ": " + one.name(),
                        () ->
                            assertThat(engines.play(file.runbookOf(one), one).findings())
                                .isEmpty())))
        .onClose(engines::close);
  }

  /** The case with the most responses gets furthest, and often rolls back. */
  private static Stream<RunbookTestCase> compared(RunbookTestFile file) {
    Stream<RunbookTestCase> runs =
        file.cases(List.of()).stream().filter(one -> one.alert().isEmpty());
    return LongSuite.isRunning()
        ? runs
        : runs.max(Comparator.comparingInt(one -> one.people().size())).stream();
  }
}
