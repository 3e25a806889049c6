package dev.tasuki.diagnosis.change;

import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The changes of some objects, the latest first. */
public final class Timeline {
  private static final int OF_ONE = 4;

  private Timeline() {}

  public static List<Change> of(
      Cluster cluster, List<Workload> workloads, List<ApiObject> others, Instant since) {
    return Stream.of(
            workloads.stream().flatMap(workload -> of(cluster, workload)),
            workloads.stream().flatMap(workload -> repeats(cluster, workload)),
            others.stream().distinct().flatMap(Timeline::of),
            ArgoSyncs.of(cluster, workloads.stream().map(Workload::resource)))
        .flatMap(changes -> changes)
        .filter(change -> change.at().isAfter(since))
        .sorted(Comparator.comparing(Change::at).reversed())
        .toList();
  }

  private static Stream<Change> of(Cluster cluster, Workload workload) {
    ApiObject object = workload.resource();
    // After a rollback the last writer is not who made the release.
    String by =
        Writes.edit(object, "spec.template")
            .filter(_ -> !returned(RevisionHistory.of(cluster, workload).all()))
            .map(Change::by)
            .orElse("");
    return Stream.concat(
        WorkloadRelease.of(cluster, workload).stream()
            .flatMap(
                release ->
                    release.differences().stream()
                        .limit(OF_ONE)
                        .map(one -> with(object, release.at(), by, one))),
        Stream.concat(Writes.edits(object).stream(), Writes.scaling(cluster, object).stream())
            .distinct()
            .filter(edit -> !edit.field().equals("spec.template")));
  }

  /** Whether the workload has returned to an earlier revision. */
  private static boolean returned(List<Revision> all) {
    return all.size() > 1
        && all.getLast()
            .resource()
            .created()
            .isBefore(all.get(all.size() - 2).resource().created());
  }

  /** Its last rollback or restart, which brings no new template and so is no release. */
  private static Stream<Change> repeats(Cluster cluster, Workload workload) {
    List<Revision> all = RevisionHistory.of(cluster, workload).all();
    if (all.size() < 2) {
      return Stream.empty();
    }
    ApiObject object = workload.resource();
    Revision present = all.getLast();
    Revision left = all.get(all.size() - 2);
    if (returned(all)) {
      return Writes.edit(object, "spec.template").stream()
          .flatMap(
              edit ->
                  Difference.between(left.template(), present.template()).stream()
                      .limit(OF_ONE)
                      .map(one -> with(object, edit.at(), edit.by(), one)));
    }
    return Stream.of(Rollout.RESTARTED_BY, "kubectl.kubernetes.io/restartedAt")
        .map(mark -> new Difference(mark, mark(left, mark), mark(present, mark)))
        .filter(one -> !one.after().isEmpty() && !one.after().equals(one.before()))
        .limit(1)
        .map(
            one ->
                with(
                    object,
                    present.resource().created(),
                    one.path().equals(Rollout.RESTARTED_BY)
                        ? Writes.TASUKI
                        : Writes.edit(object, "spec.template").map(Change::by).orElse(""),
                    one));
  }

  private static String mark(Revision revision, String annotation) {
    return revision.podTemplate().at("/metadata/annotations").path(annotation).asText();
  }

  private static Stream<Change> of(ApiObject object) {
    List<Change> edits = Writes.edits(object);
    if (edits.isEmpty()) {
      return Stream.of(Writes.creation(object));
    }
    List<Difference> drift = Writes.drift(object);
    return drift.isEmpty()
        ? edits.stream()
        : drift.stream()
            .limit(OF_ONE)
            .map(one -> with(object, edits.getFirst().at(), edits.getFirst().by(), one));
  }

  static Change with(ApiObject object, Instant at, String by, Difference one) {
    return new Change(
        at,
        object.namespace(),
        object.id(),
        ShortText.of(by, 128),
        ShortText.of(one.path(), 200),
        ShortText.of(one.before(), 200),
        ShortText.of(one.after(), 200));
  }
}
