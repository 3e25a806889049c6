package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Release;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.diagnosis.change.RevisionHistory;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Tells the releases among the revisions of a workload from restarts and rollbacks. */
final class Releases {
  private Releases() {}

  /**
   * The present release.
   *
   * @param asked the revision to compare with; 0 for the last release that worked
   */
  static Release of(WorkingRevisions working, long asked) {
    Revision present = working.pods().present();
    RevisionHistory history = new RevisionHistory(working.pods().revisions());
    SortedMap<String, Object> template = released(present);
    Instant at = history.firstRolledOut(present);
    List<Revision> others = history.otherReleases(present);
    // After a rollback, the revision before is the release that was taken back.
    boolean rolledBack = !others.isEmpty() && history.firstRolledOut(others.getFirst()).isAfter(at);
    Optional<Revision> previous =
        asked != 0
            ? others.stream().filter(one -> one.number() == asked).findFirst()
            : working
                .last(history)
                .filter(one -> !history.firstRolledOut(one).isAfter(at))
                .filter(one -> !rolledBack || working.serves(one));
    if (previous.isEmpty()) {
      return new Release(present.number(), at, 0, List.of(), List.of(), List.of(), false);
    }
    SortedMap<String, Object> before = released(previous.get());
    return new Release(
        present.number(),
        at,
        previous.get().number(),
        others.stream()
            .filter(one -> asked == 0 && one.number() > previous.get().number())
            .filter(one -> !one.template().equals(previous.get().template()))
            .map(Revision::number)
            .limit(20)
            .toList(),
        Stream.of("initContainers", "containers")
            .flatMap(key -> Tree.maps(before, "spec", key).stream())
            .map(container -> FlatFields.text(Tree.text(container, "image"), FlatFields.TEXT))
            .distinct()
            .limit(50)
            .toList(),
        Templates.differences(before, template).stream()
            .limit(10)
            .map(Text::english)
            .map(Masks::over)
            .map(AnswerLimits::text)
            .toList(),
        !schema(before).equals(schema(template)));
  }

  private static String schema(Map<String, Object> template) {
    return Tree.text(template, "metadata", "annotations", InspectWorkload.SCHEMA_ANNOTATION);
  }

  /** The template as users are shown it, without the marks of restarts. */
  private static SortedMap<String, Object> released(Revision revision) {
    SortedMap<String, Object> template = Revisions.template(revision);
    SortedMap<String, Object> metadata = Tree.map(template, "metadata");
    SortedMap<String, Object> annotations = Tree.map(metadata, "annotations");
    annotations.remove(Rollout.RESTARTED_BY);
    annotations.remove("kubectl.kubernetes.io/restartedAt");
    metadata.put("annotations", annotations);
    template.put("metadata", metadata);
    return template;
  }
}
