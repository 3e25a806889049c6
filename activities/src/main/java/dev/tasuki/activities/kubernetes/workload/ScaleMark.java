package dev.tasuki.activities.kubernetes.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.object.Conflicts;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.Reverts;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes on a workload how many replicas it had, so that a revert is noticed. The scale subresource
 * has no annotations, so this is a second request, which the right to scale does not cover.
 */
record ScaleMark(OneObject workload, ObjectPlace place, Attempt attempt) {
  private static final Logger LOG = LoggerFactory.getLogger(ScaleMark.class);
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 404, 409, 422);

  /**
   * A refusal does not fail the step, whose change has been made. Any other failure repeats it.
   *
   * @param uid of the workload that was scaled
   * @return its resource version afterwards; absent if nothing was written
   */
  Optional<String> leave(String uid, long previous, long replicas) {
    try {
      return Conflicts.readAgain(
          attempt,
          () ->
              workload
                  .find()
                  .filter(found -> found.getMetadata().getUid().equals(uid))
                  .flatMap(found -> send(found, previous, replicas)));
    } catch (KubernetesClientException e) {
      if (!REFUSALS.contains(e.getCode())) {
        throw e;
      }
      Text line = Text.of("object.not-marked", place.shown(), e.getCode());
      LOG.warn("{}: {}", attempt.call().run().workflowId(), line);
      Map<String, Object> progress = new TreeMap<>(attempt.lastProgress());
      attempt.progress(progress, line);
      return Optional.empty();
    }
  }

  /** Both counts are given, since somebody may have reverted the change already. */
  private Optional<String> send(GenericKubernetesResource found, long previous, long replicas) {
    GenericKubernetesResource before = with(found, previous);
    List<String> replaced =
        Reverts.replaced(List.of(ChangeMark.REPLICAS), before, with(found, replicas));
    Map<String, Object> patch = Reverts.marked(Map.of(), before, replaced, attempt);
    String wanted = Tree.text(patch, "metadata", "annotations", ChangeMark.ANNOTATION);
    if (wanted.equals(Metadata.annotation(found, ChangeMark.ANNOTATION))) {
      return Optional.empty();
    }
    return Optional.of(workload.merge(found, patch, "").getMetadata().getResourceVersion());
  }

  private static GenericKubernetesResource with(GenericKubernetesResource found, long replicas) {
    JsonNode copy = Json.mapper().valueToTree(found);
    copy.withObjectProperty("spec").put("replicas", replicas);
    return Json.convert(copy, GenericKubernetesResource.class);
  }
}
