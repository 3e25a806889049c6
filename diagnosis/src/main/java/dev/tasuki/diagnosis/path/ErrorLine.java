package dev.tasuki.diagnosis.path;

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
import java.util.stream.Stream;

/** An error that a container has logged. */
public record ErrorLine(Pod pod, String container, Instant at, String text, ErrorKind kind) {
  private static final Duration FRESH = Duration.ofMinutes(5);

  /** Those of the last minutes, and the last words of containers that fail; the oldest first. */
  static List<ErrorLine> of(Cluster cluster, Workload workload) {
    List<ErrorLine> lines = new ArrayList<>();
    Instant fresh = cluster.snapshot().at().minus(FRESH);
    for (Pod pod : workload.isJob() ? workload.pods() : workload.live()) {
      for (Container container : pod.containers()) {
        // A program that has waited for another at its start is not failing now.
        Instant since =
            container.ready()
                ? ApiFields.latest(Stream.of(fresh, pod.readySince()))
                : Instant.EPOCH;
        Stream.of(true, false)
            .filter(_ -> !container.completed())
            .flatMap(previous -> cluster.log(pod, container, previous).stream())
            .filter(line -> !line.at().isBefore(since))
            .forEach(
                line ->
                    ErrorKind.of(line.text())
                        .ifPresent(
                            kind ->
                                lines.add(
                                    new ErrorLine(
                                        pod, container.name(), line.at(), line.text(), kind))));
      }
    }
    lines.sort(Comparator.comparing(ErrorLine::at));
    return lines;
  }
}
