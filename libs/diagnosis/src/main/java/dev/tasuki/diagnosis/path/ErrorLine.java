package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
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

  private static final Duration FRESH = Duration.ofMinutes(5);

  /** Those of the last minutes, and the last words of containers that fail; the oldest first. */
  static List<ErrorLine> of(Cluster cluster, Workload workload, ErrorTable table) {
    List<ErrorLine> lines = new ArrayList<>();
    Instant fresh = cluster.snapshot().at().minus(FRESH);
    for (Pod pod :
        workload.isJob() || workload.resource().is("Pod") ? workload.pods() : workload.live()) {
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
    return kind.map(
        found ->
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

  /** The lines of the same log that are neither errors nor requests. */
  public Stream<LogEvent> remarksBeside(Cluster cluster) {
    return pod.containers().stream()
        .filter(one -> one.name().equals(container))
        .flatMap(one -> cluster.log(pod, one, false, LogEvent.Role.REMARK).stream());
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
        .filter(
            row ->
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
