package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.ObjectDifferences;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts the {@link ChangeMark} into an apply. A runbook's manifest never has it, so the dry run of
 * the next apply would otherwise show its removal as a change.
 */
final class AppliedMark {
  private AppliedMark() {}

  /** The fields that an apply changes, without the mark. */
  static List<String> differences(GenericKubernetesResource found, GenericKubernetesResource then) {
    return ObjectDifferences.between(unmarked(found), unmarked(then));
  }

  private static JsonNode unmarked(GenericKubernetesResource object) {
    JsonNode tree = Json.mapper().valueToTree(object);
    if (tree.at("/metadata/annotations") instanceof ObjectNode annotations
        && annotations.without(ChangeMark.ANNOTATION).isEmpty()) {
      tree.withObjectProperty("metadata").remove("annotations");
    }
    return tree;
  }

  /**
   * Whether the object keeps a mark that the manifest leaves out. A patch has written that one, so
   * an apply can replace it only by force, and cannot remove it.
   *
   * @param then the object after a dry run of the manifest
   */
  static boolean stays(GenericKubernetesResource then) {
    return !Metadata.annotation(then, ChangeMark.ANNOTATION).isEmpty();
  }

  /** The manifest, which also notes what it replaces. */
  static Map<String, Object> added(
      Map<String, Object> manifest,
      List<String> fields,
      GenericKubernetesResource found,
      GenericKubernetesResource then,
      Attempt attempt) {
    Optional<String> mark =
        ChangeMark.of(
            RunMark.of(attempt.call().run()), found, Reverts.replaced(fields, found, then));
    if (mark.isEmpty() && !stays(then)) {
      return manifest;
    }
    return Reverts.annotated(manifest, mark.orElse(ChangeMark.NONE));
  }
}
