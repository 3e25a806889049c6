package dev.tasuki.library;

import dev.tasuki.problem.Problem;
import dev.tasuki.problem.Severity;
import java.util.List;
import java.util.function.Supplier;

/**
 * A team's file may replace a shipped one with other parameters. A release that ships a further
 * user of that file must not bring errors into an installation that had none.
 */
final class ReplacedFiles {
  private ReplacedFiles() {}

  /**
   * The problems, with those errors of shipped files as warnings that only a replacement causes.
   *
   * @param ofShippedAlone the problems without the team's files; asked for only where needed
   */
  static List<Problem> asWarnings(List<Problem> found, Supplier<List<Problem>> ofShippedAlone) {
    if (found.stream().noneMatch(ReplacedFiles::isShippedError)) {
      return found;
    }
    List<Problem> anyway = ofShippedAlone.get();
    return found.stream()
        .map(one -> isShippedError(one) && !anyway.contains(one) ? warning(one) : one)
        .toList();
  }

  private static boolean isShippedError(Problem problem) {
    return problem.severity() == Severity.ERROR && Library.isShipped(problem.place().file());
  }

  private static Problem warning(Problem error) {
    return Problem.warning(error.code(), error.place(), error.message())
        .withHint(
            "a file of yours replaces one that this shipped file uses, so it is left out; rename yours to have both");
  }
}
