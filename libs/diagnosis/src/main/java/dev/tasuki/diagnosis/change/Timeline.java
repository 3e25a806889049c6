package dev.tasuki.diagnosis.change;

import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes of some objects, the latest first. */
public final class Timeline {
  private static final int OF_ONE = 4;

  private Timeline() {}

  public static List<Change> of(
      Cluster cluster, List<Workload> workloads, List<ApiObject> others, Instant since) {
    return Stream.of(
            workloads.stream().flatMap(workload -> ofTemplate(cluster, workload)),
            workloads.stream().flatMap(workload -> ofOtherFields(cluster, workload.resource())),
            others.stream().distinct().flatMap(Timeline::of),
            ArgoSyncs.of(cluster, workloads.stream().map(Workload::resource)))
        .flatMap(changes -> changes)
        .filter(change -> change.at().isAfter(since))
        .sorted(Comparator.comparing(Change::at).reversed())
        .toList();
  }

  /** Its last rollback, or else its last release and restart. */
  private static Stream<Change> ofTemplate(Cluster cluster, Workload workload) {
    List<Revision> all = RevisionHistory.of(cluster, workload).all();
    if (all.size() < 2) {
      return Stream.empty();
    }
    ApiObject object = workload.resource();
    Revision present = all.getLast();
    Revision left = all.get(all.size() - 2);
    Instant created = present.resource().created();
    Optional<Change> edit = Writes.edit(object, "spec.template");
    String by = edit.map(Change::by).orElse("");
    if (created.isBefore(left.resource().created())) {
      List<Difference> undone = Difference.between(left.template(), present.template());
      return edit.stream().flatMap(rollback -> changes(object, rollback.at(), by, undone));
    }
    Stream<Change> released =
        WorkloadRelease.of(cluster, workload).stream()
            .flatMap(release -> changes(object, release.at(), by, release.differences()));
    Stream<Change> restarted =
        Stream.of(Rollout.RESTARTED_BY, "kubectl.kubernetes.io/restartedAt")
            .map(mark -> new Difference(mark, mark(left, mark), mark(present, mark)))
            .filter(one -> !one.after().isEmpty() && !one.after().equals(one.before()))
            .limit(1)
            .map(one -> one.asChange(object, created, restarter(one, by)));
    return Stream.concat(released, restarted);
  }

  private static Stream<Change> ofOtherFields(Cluster cluster, ApiObject workload) {
    return Stream.concat(
            Writes.edits(workload).stream(), Writes.scaling(cluster, workload).stream())
        .distinct()
        .filter(edit -> !edit.field().equals("spec.template"));
  }

  private static String mark(Revision revision, String annotation) {
    return revision.podTemplate().at("/metadata/annotations").path(annotation).asText();
  }

  private static String restarter(Difference mark, String writer) {
    return mark.path().equals(Rollout.RESTARTED_BY) ? Writes.TASUKI : writer;
  }

  private static Stream<Change> of(ApiObject object) {
    List<Change> edits = Writes.edits(object);
    if (edits.isEmpty()) {
      return Stream.of(Writes.creation(object));
    }
    List<Difference> drift = Writes.drift(object);
    return drift.isEmpty()
        ? edits.stream()
        : changes(object, edits.getFirst().at(), edits.getFirst().by(), drift);
  }

  private static Stream<Change> changes(
      ApiObject object, Instant at, String by, List<Difference> differences) {
    return differences.stream().limit(OF_ONE).map(one -> one.asChange(object, at, by));
  }
}
