package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activity.Attempt;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Marks a change in the request that makes it, and tells its run if somebody has reverted it. */
public final class Reverts {
  private Reverts() {}

  /**
   * The patch, which also notes what it replaces. An earlier note is removed.
   *
   * @param fields JSON pointers into the object as it was read
   */
  @SuppressWarnings("NullAway") // A merge patch has null values, which its type does not tell.
  public static Map<String, Object> marked(
      Map<String, Object> patch, HasMetadata read, List<String> fields, Attempt attempt) {
    Optional<String> mark = ChangeMark.of(RunMark.of(attempt.call().run()), read, fields);
    if (mark.isEmpty() && Metadata.annotation(read, ChangeMark.ANNOTATION).isEmpty()) {
      return patch;
    }
    Map<String, Object> metadata = GivenFields.metadata(patch);
    Map<String, Object> annotations = new TreeMap<>();
    if (metadata.get("annotations") instanceof Map<?, ?> given) {
      given.forEach((key, value) -> annotations.put(String.valueOf(key), value));
    } else if (metadata.containsKey("annotations")) {
      // The patch removes all annotations.
      return patch;
    }
    annotations.put(ChangeMark.ANNOTATION, mark.orElse(null));
    metadata.put("annotations", annotations);
    Map<String, Object> all = new TreeMap<>(patch);
    all.put("metadata", metadata);
    return all;
  }

  /** Who has reverted the change that this run has made to the object, and when. */
  public static Optional<Text> ofThisRun(HasMetadata object, Attempt attempt) {
    if (Metadata.annotation(object, ChangeMark.ANNOTATION).isEmpty()) {
      return Optional.empty();
    }
    return ChangeMark.revertOf(Json.mapper().valueToTree(object))
        .filter(revert -> revert.run().equals(RunMark.of(attempt.call().run())))
        .map(revert -> Text.of("object.reverted", revert.by(), revert.field(), revert.at()));
  }
}
