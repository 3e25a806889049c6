package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Orders the causes.
 *
 * @param shown those that are told in full
 * @param more those that are only named
 */
record Ranking(List<FoundCause> shown, List<FoundCause> more) {
  private static final int MOST = 3;

  /**
   * The subject's own cause, then what fails requests, then the deepest, then what is confirmed.
   * What is vague or unrelated shows only for want of better.
   */
  static Ranking of(List<FoundCause> found, Predicate<FoundCause> confirmed) {
    boolean named = found.stream().anyMatch(one -> one.mayExplainAnOutage() && !one.isVague());
    Comparator<FoundCause> order =
        Comparator.comparing((FoundCause one) -> !one.ofSubject || (named && one.isVague()))
            .thenComparing(one -> !one.isRelated())
            .thenComparing(one -> !one.failsRequests)
            .thenComparing(one -> one.symptoms.isEmpty())
            .thenComparingInt(one -> -one.depth)
            .thenComparing(confirmed.negate()::test);
    boolean harmIsNamed =
        found.stream()
            .anyMatch(one -> !one.isVague() && (one.failsRequests || one.takesAWorkloadDown()));
    Predicate<FoundCause> onlyClue =
        one -> one.failsRequests && !harmIsNamed && one.suspect.kind() == CauseKind.DEPENDENCY;
    List<FoundCause> ordered =
        found.stream()
            .filter(one -> one.ofSubject || onlyClue.test(one) || isWorthShowing(one, named))
            .sorted(order)
            .toList();
    Stream<FoundCause> lackingPods =
        found.stream()
            .filter(one -> one.isRelated() && one.suspect.kind() == CauseKind.UNAVAILABLE)
            .filter(one -> !ordered.contains(one));
    return new Ranking(
        ordered.stream().limit(MOST).toList(),
        Stream.concat(ordered.stream().skip(MOST), lackingPods).toList());
  }

  /** Once a related cause is named, neither a vague nor an unrelated one is shown. */
  private static boolean isWorthShowing(FoundCause cause, boolean named) {
    return cause.isRelated() ? !named || !cause.isVague() : !named && !cause.isVague();
  }
}
