package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.change.ChangedWords;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.log.LogTemplate;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An error that a container has logged, once or often. */
public record ErrorLine(
    Pod pod, String container, LogEvent event, ErrorKind kind, Optional<KnownError> known) {
  /** Fewer errors may be chance. */
  public static final int TELLING = 3;

  private static final int OFTEN = 5;
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);
  private static final Duration FRESH = Duration.ofMinutes(5);

  /** Those of the last minutes, and the last words of containers that fail; the oldest first. */
  static List<ErrorLine> of(Cluster cluster, Workload workload, ErrorTable table) {
    List<ErrorLine> lines = new ArrayList<>();
    Instant fresh = cluster.snapshot().at().minus(FRESH);
    for (Pod pod : workload.runsOnce() ? workload.pods() : workload.live()) {
      for (Container container : pod.containers()) {
        // A program that has waited for another at its start is not failing now.
        Instant since =
            container.ready()
                ? ApiFields.latest(Stream.of(fresh, pod.readySince()))
                : Instant.EPOCH;
        Stream.of(true, false)
            .filter(_ -> !container.completed())
            .flatMap(previous -> cluster.log(pod, container, previous).stream())
            .filter(event -> !event.at().isBefore(since))
            .forEach(event -> of(pod, container, event, table).ifPresent(lines::add));
      }
    }
    lines.sort(Comparator.comparing(ErrorLine::at));
    return lines;
  }

  /** Absent if the event is no error. */
  public static Optional<ErrorLine> of(
      Pod pod, Container container, LogEvent event, ErrorTable table) {
    if (event.answers().filter(answers -> answers.status() < 500).isPresent()) {
      return Optional.empty();
    }
    Optional<KnownError> known = table.find(event.whole());
    Optional<ErrorKind> kind =
        ErrorKind.of(
            event.answers().isPresent() ? LogLevel.ERROR : event.level(), event.whole(), known);
    return kind.map(found ->
        new ErrorLine(
            pod,
            container.name(),
            event,
            event.answers().isPresent() && found == ErrorKind.OTHER ? ErrorKind.ANSWER : found,
            known));
  }

  public static long count(List<ErrorLine> errors) {
    return errors.stream().mapToLong(error -> error.event().count()).sum();
  }

  /**
   * The one to quote: one that names a cause, else one that says how a call failed, else one that
   * came first, else the most frequent.
   */
  public static Optional<ErrorLine> mostTelling(List<ErrorLine> errors) {
    Instant soonAfterTheFirst =
        errors.stream()
            .filter(one -> one.event().surged() && one.event().count() >= TELLING)
            .map(one -> one.since().plusSeconds(10))
            .min(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    return errors.reversed().stream()
        .max(
            Comparator.comparing((ErrorLine one) -> one.event().answers().isEmpty())
                .thenComparing(one -> one.event().count() >= TELLING)
                .thenComparing(ErrorLine::namesACause)
                .thenComparing(one -> one.kind() != ErrorKind.OTHER)
                .thenComparing(one -> one.event().surged())
                .thenComparing(
                    one -> one.event().surged() && one.since().isBefore(soonAfterTheFirst))
                .thenComparingLong(one -> one.event().count()));
  }

  /** Whether one of them names a variable or key that differs, or its new value. */
  public static boolean name(List<ErrorLine> errors, List<Difference> differences) {
    ChangedWords words = new ChangedWords(differences);
    return errors.stream().anyMatch(error -> words.areIn(error.text()));
  }

  /** It keeps coming, unlike the burst of a restart or an everyday mishap. */
  public boolean lasts(Instant now) {
    return event.count() >= OFTEN
        && !since().plus(LONG).isAfter(at())
        && known.filter(KnownError::isEveryday).isEmpty()
        && event.pause().compareTo(LONGEST_PAUSE) <= 0
        && at().plus(LONGEST_PAUSE).plus(event.pause().multipliedBy(2)).isAfter(now);
  }

  /** It lasts, and its container serves no requests and logs little else. */
  public boolean isAllThatItDoes(Situation situation) {
    return lasts(situation.now())
        && event.level() != LogLevel.WARNING
        && workBeside(situation.cluster())
            .noneMatch(line -> line.answers().isPresent() || line.count() > 2 * event.count());
  }

  /** It does not pass on the failure of another. An exhausted pool has its own rule. */
  public boolean isNewAndItsOwn(Cluster cluster) {
    boolean afterSilence =
        since().isAfter(started().plusSeconds(60))
            && beside(cluster, LogEvent.Role.CUT).findAny().isEmpty();
    boolean passedOn = kind.unanswered() || kind == ErrorKind.ANSWER;
    return (event.surged() || afterSilence) && !passedOn && !ErrorKind.isOfAnExhaustedPool(text());
  }

  /** The lines of the same log that are neither errors nor requests. */
  public Stream<LogEvent> remarksBeside(Cluster cluster) {
    return beside(cluster, LogEvent.Role.REMARK);
  }

  Stream<LogEvent> beside(Cluster cluster, LogEvent.Role role) {
    return containerIn(pod).flatMap(one -> cluster.log(pod, one, false, role).stream());
  }

  Stream<LogEvent> workBeside(Cluster cluster) {
    return containerIn(pod).flatMap(one -> cluster.work(pod, one));
  }

  /** Whether the same container of another pod has logged it; absent if that log is unknown. */
  public Optional<Boolean> isIn(Cluster cluster, Pod other) {
    List<String> templates =
        containerIn(other)
            .flatMap(one -> cluster.log(other, one, false).stream())
            .map(line -> LogTemplate.of(line.whole()))
            .toList();
    return Optional.of(templates.contains(LogTemplate.of(text())))
        .filter(_ -> !templates.isEmpty());
  }

  /** When its container last started. */
  Instant started() {
    return ApiFields.latest(containerIn(pod).map(Container::started));
  }

  private Stream<Container> containerIn(Pod of) {
    return of.containers().stream().filter(one -> one.name().equals(container));
  }

  public Instant at() {
    return event.at();
  }

  public Instant since() {
    return event.since();
  }

  /** With its context. */
  public String text() {
    return event.whole();
  }

  public boolean namesACause() {
    return known.filter(KnownError::namesACause).isPresent();
  }

  public boolean isFaultOf(AtFault party) {
    return known.filter(row -> row.fault() == party).isPresent();
  }

  /** The workload is itself the server whose error this is. */
  public boolean isOfOwnServer(Workload workload) {
    return known
        .filter(row ->
            Services.ports(workload).stream().anyMatch(row.ports()::contains)
                || (!row.ports().isEmpty() && runs(workload, row.software())))
        .isPresent();
  }

  private static boolean runs(Workload workload, String software) {
    String name = software.toLowerCase(Locale.ROOT);
    return workload.containers().stream()
        .map(one -> one.path("image").asText().replaceAll(".*/|[:@].*", ""))
        .anyMatch(image -> image.length() > 4 && name.startsWith(image));
  }
}
