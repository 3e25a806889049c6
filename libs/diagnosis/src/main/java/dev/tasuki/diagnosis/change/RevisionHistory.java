package dev.tasuki.diagnosis.change;

import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The revisions of a workload. A diagnosis and a rollback both read from this which of them are the
 * same release, and which one worked last.
 *
 * @param all the oldest first
 */
public record RevisionHistory(List<Revision> all) {
  public RevisionHistory {
    all =
        all.stream()
            .sorted(
                Comparator.comparingLong(Revision::number)
                    .thenComparing(one -> one.resource().created()))
            .toList();
  }

  /** Of any owner of ReplicaSets or ControllerRevisions. */
  public static RevisionHistory of(Cluster cluster, Workload workload) {
    return new RevisionHistory(
        Stream.of("ReplicaSet", "ControllerRevision")
            .flatMap(kind -> cluster.ownedBy(workload.resource(), kind))
            .map(one -> Revision.of(one, workload.pods()))
            .toList());
  }

  /** The revisions that differ from this one only by restarts, and itself. */
  public List<Revision> sameRelease(Revision revision) {
    return all.stream().filter(one -> one.template().equals(revision.template())).toList();
  }

  /** The others, the newest first. */
  public List<Revision> otherReleases(Revision revision) {
    return all.reversed().stream()
        .filter(
            one -> !one.template().equals(revision.template()) && one.template().has("containers"))
        .toList();
  }

  public Instant firstRolledOut(Revision revision) {
    return sameRelease(revision).stream()
        .map(one -> one.resource().created())
        .min(Comparator.naturalOrder())
        .orElse(revision.resource().created());
  }

  /**
   * When the present release was last rolled out. Kubernetes reuses the object of a template that
   * it has had before, and then records only times that may be later. The earliest of them counts.
   */
  Instant lastRolledOut(ApiObject workload) {
    int first = all.size() - 1;
    while (first > 0 && all.get(first - 1).template().equals(all.getLast().template())) {
      first--;
    }
    Revision revision = all.get(first);
    Instant created = revision.resource().created();
    Instant left = first == 0 ? created : all.get(first - 1).resource().created();
    if (first == 0 || (!revision.isReused() && !created.isBefore(left))) {
      return created;
    }
    return Stream.of(
            Writes.edit(workload, "spec.template").map(Change::at).stream(),
            revision.pods().stream().map(pod -> pod.resource().created()),
            Stream.of(revision.resource().written()))
        .flatMap(some -> some)
        .filter(time -> time.isAfter(left) && time.isAfter(created.plusSeconds(5)))
        .min(Comparator.naturalOrder())
        .orElse(created);
  }

  /**
   * The last release before this one that worked; absent if each has failed. Kubernetes does not
   * record that, so this goes by the pods that still serve, then by what a StatefulSet last rolled
   * out, then by the pods that have failed.
   *
   * @param rolledOut the name of the revision that the workload's status has as its current one
   */
  public Optional<Revision> lastWorking(
      Revision present,
      String rolledOut,
      Predicate<Revision> serves,
      Predicate<Revision> hasFailed) {
    Predicate<Revision> wasRolledOut = one -> one.name().equals(rolledOut);
    for (Predicate<Revision> evidence : List.of(serves, wasRolledOut, hasFailed.negate())) {
      Optional<Revision> found = otherReleases(present).stream().filter(evidence).findFirst();
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
