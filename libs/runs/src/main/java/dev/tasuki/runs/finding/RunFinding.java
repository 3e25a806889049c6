package dev.tasuki.runs.finding;

import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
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
 * @param remark what the run's result says beyond this finding; absent unless a {@code finish} has
 *     ended the run with it
 */
public record RunFinding(
    Instant at,
    @BothLanguages List<Text> texts,
    @BothLanguages Optional<Text> harm,
    List<FoundFault> causes,
    List<String> route,
    List<RecentChange> changes,
    List<Measured> series,
    @BothLanguages List<Text> leads,
    @BothLanguages List<Text> unchecked,
    Optional<Remeasured> recovery,
    Optional<Text> remark) {
  private static final int MOST_OF_A_LIST = 16;

  /** One with which no run has ended yet. */
  public RunFinding(
      Instant at,
      List<Text> texts,
      Optional<Text> harm,
      List<FoundFault> causes,
      List<String> route,
      List<RecentChange> changes,
      List<Measured> series,
      List<Text> leads,
      List<Text> unchecked,
      Optional<Remeasured> recovery) {
    this(
        at,
        texts,
        harm,
        causes,
        route,
        changes,
        series,
        leads,
        unchecked,
        recovery,
        Optional.empty());
  }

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
   * @param kind as the diagnosis calls it, such as {@code crash}. It begins with {@code aws} for a
   *     resource of AWS, and with {@code runbook:} if a runbook has stated the cause
   * @param evidence such as log lines with their counts, and the commit
   * @param basis why it is believed, in one line
   * @param fix in words, or instructions
   * @param before the present value of what the fix would change
   */
  public record FoundFault(
      String kind,
      String namespace,
      String object,
      String pod,
      String container,
      @BothLanguages Text summary,
      @BothLanguages List<Text> evidence,
      @BothLanguages Optional<Text> basis,
      @BothLanguages Text fix,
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
      @BothLanguages Text title,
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
  public record Remeasured(boolean gone, @BothLanguages Text summary, Optional<Measured> series) {}

  public RunFinding with(Remeasured measured) {
    return new RunFinding(
        at,
        texts,
        harm,
        causes,
        route,
        changes,
        series,
        leads,
        unchecked,
        Optional.of(measured),
        remark);
  }

  public RunFinding remarking(Text said) {
    return new RunFinding(
        at,
        texts,
        harm,
        causes,
        route,
        changes,
        series,
        leads,
        unchecked,
        recovery,
        Optional.of(said));
  }

  /**
   * The harm and the first cause, for the run of a fix. That run works out the basis and the values
   * of its change anew, so they are left out.
   */
  public Optional<RunFinding> forItsFix() {
    if (causes.isEmpty()) {
      return Optional.empty();
    }
    FoundFault it = causes.getFirst();
    FoundFault first =
        new FoundFault(
            it.kind(),
            it.namespace(),
            it.object(),
            it.pod(),
            it.container(),
            it.summary(),
            it.evidence(),
            Optional.empty(),
            it.fix(),
            "",
            "");
    return Optional.of(
        new RunFinding(
            at,
            List.of(),
            harm,
            List.of(first),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            unchecked,
            Optional.empty()));
  }

  /** Together with what a further diagnosis has found. */
  public RunFinding and(RunFinding more) {
    return new RunFinding(
        at,
        both(texts, more.texts),
        harm.or(more::harm),
        both(causes, more.causes),
        route.isEmpty() ? more.route : route,
        both(changes, more.changes),
        both(series, more.series),
        both(leads, more.leads),
        both(unchecked, more.unchecked),
        recovery.or(more::recovery));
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
        recovery.map(it -> new Remeasured(it.gone(), it.summary(), Optional.empty())),
        remark);
  }

  private static <T> List<T> both(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().limit(MOST_OF_A_LIST).toList();
  }
}
