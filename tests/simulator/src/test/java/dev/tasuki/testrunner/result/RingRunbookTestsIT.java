package dev.tasuki.testrunner.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTest;
import dev.tasuki.runbook.testing.RunbookTestParser;
import dev.tasuki.runbook.testing.TestedRunbooks;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.library.LibraryRunbooks;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.testrunner.BothEngines;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A ring of clusters, as the starter makes it, is run by the real workflow with time skipped. */
final class RingRunbookTestsIT {
  private static final Path FOLDER = Path.of("src/test/resources/runbook-tests/ring");
  private static final String RUNBOOK = "set-aside";
  private static final RunbookTestText TEXT = new RunbookTestText(Locale.ENGLISH, false);

  private record OneRing(PinnedRunbook ring) implements TestedRunbooks {
    @Override
    public Optional<PinnedRunbook> find(String id) {
      return Optional.of(ring);
    }

    @Override
    public List<String> ids() {
      return List.of(RUNBOOK);
    }
  }

  private static PinnedRunbook ring() {
    var loaded = ConfigurationReader.read(FOLDER.resolve("tasuki.yml"), new TreeMap<>());
    TasukiConfiguration configuration =
        loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
    StartRequest request =
        new StartRequest(
            RUNBOOK,
            Optional.of("fleet"),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(configuration, Duration.ofHours(1))) {
      return new ConfiguredTargets(configuration)
          .overRing(runbooks.get(RUNBOOK), request, Mode.EXECUTE)
          .orElseThrow()
          .pin();
    }
  }

  @TestFactory
  Stream<DynamicTest> everyCasePasses() {
    PinnedRunbook ring = ring();
    Problems problems = new Problems();
    SourceText cases = SourceText.read(FOLDER.resolve("cases.yaml"), problems).orElseThrow();
    Optional<RunbookTest> test = RunbookTestParser.parse(cases, new OneRing(ring), problems);
    assertThat(problems.sorted()).isEmpty();
    BothEngines runner = new BothEngines();
    return test.orElseThrow().cases().stream()
        .map(one ->
            DynamicTest.dynamicTest(
                one.name(),
                () -> {
                  CaseResult result = runner.play(ring, one);
                  assertThat(result.passed()).as(TEXT.result(result)).isTrue();
                }))
        .onClose(runner::close);
  }
}
