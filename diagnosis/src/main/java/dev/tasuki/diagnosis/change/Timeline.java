package dev.tasuki.diagnosis.change;

import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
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
    return Stream.concat(
            workloads.stream().flatMap(workload -> of(cluster, workload)),
            others.stream().distinct().flatMap(Timeline::of))
        .filter(change -> change.at().isAfter(since))
        .sorted(Comparator.comparing(Change::at).reversed())
        .toList();
  }

  private static Stream<Change> of(Cluster cluster, Workload workload) {
    ApiObject object = workload.resource();
    String by = Writes.edit(object, "spec.template").map(Change::by).orElse("");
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

  private static Change with(ApiObject object, Instant at, String by, Difference one) {
    return new Change(
        at,
        object.namespace(),
        object.id(),
        by,
        ShortText.of(one.path(), 200),
        ShortText.of(one.before(), 200),
        ShortText.of(one.after(), 200));
  }
}
