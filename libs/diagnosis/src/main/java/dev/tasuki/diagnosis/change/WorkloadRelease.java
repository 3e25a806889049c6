package dev.tasuki.diagnosis.change;

import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.PodNames;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The present release of a workload, compared with the last one that is not known to fail.
 *
 * @param at when its template was last rolled out
 * @param again its template had been rolled out before
 * @param pods those that have its template
 */
public record WorkloadRelease(
    long revision,
    Instant at,
    boolean again,
    List<Pod> pods,
    Revision previous,
    List<Difference> differences) {
  /** A revision that was taken back sooner than this has probably failed. */
  private static final Duration PROVEN = Duration.ofMinutes(10);

  public WorkloadRelease {
    pods = List.copyOf(pods);
    differences = List.copyOf(differences);
  }

  /** Absent if the workload has had only one release, or has none that worked to return to. */
  public static Optional<WorkloadRelease> of(Cluster cluster, Workload workload) {
    RevisionHistory history = RevisionHistory.of(cluster, workload);
    if (history.all().isEmpty()) {
      return Optional.empty();
    }
    Revision present = history.all().getLast();
    Instant first = history.firstRolledOut(present);
    Instant at = history.lastRolledOut(workload.resource());
    List<Pod> pods =
        history.sameRelease(present).stream().flatMap(one -> one.pods().stream()).toList();
    boolean byTasuki =
        Writes.edit(workload.resource(), "spec.template")
            .filter(edit -> edit.by().equals(Writes.TASUKI))
            .isPresent();
    // One that is younger than the present template may be what a rollback has left behind.
    Predicate<Revision> hasFailed =
        one ->
            (one.resource().created().isAfter(first)
                    && (byTasuki || one.resource().created().plus(PROVEN).isAfter(at)))
                || failed(cluster, one);
    return history
        .lastWorking(
            present,
            workload.resource().text("/status/currentRevision"),
            Revision::serves,
            hasFailed)
        .map(previous ->
            new WorkloadRelease(
                present.number(),
                at,
                at.isAfter(first),
                pods,
                previous,
                Difference.between(previous.template(), present.template())));
  }

  /** Its pods fail, or their events show that they did before they were replaced. */
  private static boolean failed(Cluster cluster, Revision revision) {
    List<ApiEvent> events =
        cluster
            .events(revision.resource().namespace())
            .filter(event -> event.is("BackOff") || event.is("Killing"))
            .filter(event -> PodNames.of("ReplicaSet/" + revision.name()).include(event.about()))
            .toList();
    return revision.fails()
        || events.stream().anyMatch(event -> event.is("BackOff") && !ranAfter(event, events));
  }

  /** Many programs crash until their dependencies are up. Only a running container is stopped. */
  private static boolean ranAfter(ApiEvent backOff, List<ApiEvent> events) {
    String container = "/involvedObject/fieldPath";
    return events.stream()
        .anyMatch(event ->
            event.message().startsWith("Stopping container")
                && event.resource().text(container).equals(backOff.resource().text(container))
                && event.at().isAfter(backOff.at().plusSeconds(45)));
  }

  /** It is not new, and nobody has gone back from it to the earlier revision before. */
  public boolean mayBeARollback() {
    return again && !previous.isReused();
  }

  /** Pods of the earlier revision are Ready at this moment. */
  public boolean previousServes() {
    return previous.serves();
  }

  public List<Difference> touching(TemplateFields fields) {
    return differences.stream().filter(fields::include).toList();
  }

  public boolean touches(TemplateFields fields) {
    return !touching(fields).isEmpty();
  }
}
