package dev.tasuki.activities.gitops;

import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedObjects;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The annotations that a team changes by hand together with a ConfigMap or Secret, so that the pods
 * are replaced. A fix of the setting takes them back too, or the pods would keep the bad value.
 */
final class RolloutMarks {
  private static final List<String> ANNOTATIONS =
      List.of("spec", "template", "metadata", "annotations");
  private static final Pattern MARK =
      Pattern.compile("(?i)checksum|hash|config|settings|revision|reload|restart|rollme");

  private RolloutMarks() {}

  /** The earlier values of those that the faulty commit changed, and that an edit leaves as is. */
  static Map<ObjectField, String> leftBy(Blame blame, RenderedObjects edited) {
    RenderedObjects bad = blame.named().after().manifests();
    List<ObjectField> settings =
        blame.wanted().keySet().stream()
            .filter(field -> field.object().matches("(ConfigMap|Secret)/.*"))
            .toList();
    Map<ObjectField, String> marks = new LinkedHashMap<>();
    for (ObjectField field : blame.named().before().manifests().differing(bad)) {
      List<String> path = field.path();
      if (path.size() == ANNOTATIONS.size() + 1
          && path.subList(0, ANNOTATIONS.size()).equals(ANNOTATIONS)
          && MARK.matcher(path.getLast()).find()
          && settings.stream().anyMatch(setting -> bad.refers(field, setting))
          && edited.value(field).equals(bad.value(field))) {
        marks.put(field, blame.good().value(field));
      }
    }
    return marks;
  }
}
