package dev.tasuki.runbook.testing;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the parts of the parser share: the tested runbook, and where problems go. */
final class RunbookTestContext {
  final PinnedRunbook runbook;
  final StepPaths paths;
  final Problems problems;
  private final List<Step> addedGates;

  RunbookTestContext(PinnedRunbook runbook, Problems problems) {
    this.runbook = runbook;
    this.paths = StepPaths.of(runbook);
    this.problems = problems;
    this.addedGates =
        Stream.concat(Stream.of(runbook.definition()), runbook.runbooks().values().stream())
            .flatMap(definition -> Outline.of(definition).placedSteps().stream())
            .filter(placed -> ConnectionTests.addedGate(placed).isPresent())
            .map(PlacedStep::step)
            .toList();
  }

  String id() {
    return runbook.definition().id();
  }

  boolean hasGate(Step step) {
    return step.gate().isPresent() || addedGates.contains(step);
  }

  /** Whether users are asked there; what undoes work by hand asks as that work did. */
  boolean asks(StepPath path) {
    return path.step()
        .map(step -> hasGate(step) || !AskedApprovers.by(step).isEmpty())
        .orElseGet(() ->
            path.role() == StepPath.Role.UNDO
                && paths.all().stream()
                    .filter(other -> other.pattern().equals(path.origin()))
                    .anyMatch(other -> other.step().filter(AskedApprovers::isTask).isPresent()));
  }

  boolean undone(StepPath path) {
    return path.role() == StepPath.Role.FINALLY
        || paths.all().stream()
            .filter(other -> other.role() == StepPath.Role.UNDO)
            .anyMatch(other -> other.origin().equals(path.pattern()));
  }

  /**
   * The step of a path that the test names; a problem if there is none, or it is of another kind.
   *
   * @param kind what it has to be, for the message, such as {@code "a change"}
   */
  Optional<StepPath> step(Scalar written, Text kind, Predicate<StepPath> fits) {
    Optional<StepPath> found = paths.find(written.text());
    if (found.isEmpty()) {
      unknown(
          written.place(),
          Text.of("test.step-unknown", id(), written.text()),
          written.text(),
          paths.all().stream().filter(fits).map(StepPath::example).toList(),
          Text.of("known.steps-here"));
      return Optional.empty();
    }
    if (!fits.test(found.get())) {
      problems.add(
          Problem.error(
              RunbookError.VALUE_OUT_OF_BOUNDS,
              written.place(),
              Text.of("test.wrong-step-kind", written.text(), kind)));
      return Optional.empty();
    }
    return found;
  }

  void unknown(Place place, Text message, String written, Collection<String> known, Text what) {
    Problem problem = Problem.error(RunbookError.TEST_NAME_UNKNOWN, place, message);
    problems.add(NearestName.hint(written, known, what).map(problem::withHint).orElse(problem));
  }
}
