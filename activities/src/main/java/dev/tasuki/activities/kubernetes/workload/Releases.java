package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.activities.kubernetes.workload.Revisions.Revision;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Release;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Comparator;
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
    List<Revision> all = working.pods().revisions();
    SortedMap<String, Object> template = released(present);
    Instant at = firstRolledOut(present, all);
    List<Revision> others =
        all.stream()
            .filter(one -> !released(one).equals(template))
            .sorted(Comparator.comparingLong(Revision::number).reversed())
            .toList();
    // After a rollback, the revision before is the release that was taken back.
    boolean rolledBack = !others.isEmpty() && firstRolledOut(others.getFirst(), all).isAfter(at);
    Optional<Revision> previous =
        asked != 0
            ? others.stream().filter(one -> one.number() == asked).findFirst()
            : working
                .last(others)
                .filter(one -> !firstRolledOut(one, all).isAfter(at))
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
            .filter(one -> !released(one).equals(before))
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

  private static Instant firstRolledOut(Revision revision, List<Revision> all) {
    SortedMap<String, Object> template = released(revision);
    return all.stream()
        .filter(one -> released(one).equals(template))
        .map(Revision::created)
        .min(Comparator.naturalOrder())
        .orElse(revision.created());
  }

  private static String schema(Map<String, Object> template) {
    return Tree.text(template, "metadata", "annotations", InspectWorkload.SCHEMA_ANNOTATION);
  }

  /** The template without the marks of restarts. */
  private static SortedMap<String, Object> released(Revision revision) {
    SortedMap<String, Object> template = Tree.map(revision.template());
    SortedMap<String, Object> metadata = Tree.map(template, "metadata");
    SortedMap<String, Object> annotations = Tree.map(metadata, "annotations");
    annotations.remove(Rollout.RESTARTED_BY);
    annotations.remove("kubectl.kubernetes.io/restartedAt");
    metadata.put("annotations", annotations);
    template.put("metadata", metadata);
    return template;
  }
}
