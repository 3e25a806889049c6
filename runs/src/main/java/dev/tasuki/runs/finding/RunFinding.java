package dev.tasuki.runs.finding;

import dev.tasuki.values.metrics.Unit;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the diagnosis of a run has found.
 *
 * @param texts the paragraphs in which the diagnoses have said all of it
 * @param harm what users suffer; absent if nothing was seen
 * @param causes those that are tied to what was asked about, the likeliest first
 * @param route the way of requests to the first cause
 * @param leads what no rule explains, and causes that nothing ties to what was asked about
 * @param unchecked what could not be read
 * @param recovery the last measurement of the harm after a change
 */
public record RunFinding(
    Instant at,
    List<FindingText> texts,
    Optional<FindingText> harm,
    List<FoundFault> causes,
    List<String> route,
    List<RecentChange> changes,
    List<Measured> series,
    List<FindingText> leads,
    List<String> unchecked,
    Optional<Remeasured> recovery) {
  public RunFinding {
    texts = List.copyOf(texts);
    causes = List.copyOf(causes);
    route = List.copyOf(route);
    changes = List.copyOf(changes);
    series = List.copyOf(series);
    leads = List.copyOf(leads);
    unchecked = List.copyOf(unchecked);
  }

  /**
   * One cause. What does not apply is empty.
   *
   * @param kind as the diagnosis calls it, such as {@code crash}; {@code aws} for a resource of AWS
   * @param evidence such as log lines with their counts, and the commit
   * @param fix in words, or instructions
   * @param before the present value of what the fix would change
   */
  public record FoundFault(
      String kind,
      String namespace,
      String object,
      String pod,
      String container,
      FindingText summary,
      List<FindingText> evidence,
      FindingText fix,
      String before,
      String after) {
    public FoundFault {
      evidence = List.copyOf(evidence);
    }
  }

  /** A change shortly before the diagnosis. What is not known is empty. */
  public record RecentChange(
      Instant at, String object, String by, String field, String before, String after) {}

  /**
   * A series that the finding rests on.
   *
   * @param unit a word of {@link Unit}
   * @param since when it began to change
   * @param usual its value before that
   */
  public record Measured(
      String signal,
      String unit,
      String object,
      FindingText title,
      Instant since,
      double usual,
      List<Sample> points) {
    public Measured {
      points = List.copyOf(points);
    }
  }

  /** One value of a series. */
  public record Sample(Instant at, double value) {}

  /** The harm after a change, with its series up to then. */
  public record Remeasured(boolean gone, FindingText summary, Optional<Measured> series) {}

  public RunFinding with(Remeasured measured) {
    return new RunFinding(
        at, texts, harm, causes, route, changes, series, leads, unchecked, Optional.of(measured));
  }

  /** Together with what a further diagnosis has found. */
  public RunFinding and(RunFinding more) {
    return new RunFinding(
        at,
        both(texts, more.texts),
        harm,
        both(causes, more.causes),
        route,
        changes,
        series,
        both(leads, more.leads),
        unchecked,
        recovery);
  }

  /** Without what only a page shows. A run's history has the finding once for each message. */
  public RunFinding forMessages() {
    return new RunFinding(
        at,
        texts,
        harm,
        causes,
        route,
        List.of(),
        List.of(),
        leads,
        unchecked,
        recovery.map(it -> new Remeasured(it.gone(), it.summary(), Optional.empty())));
  }

  private static <T> List<T> both(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
