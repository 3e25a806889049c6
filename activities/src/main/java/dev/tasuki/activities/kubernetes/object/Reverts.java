package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds a marker to each change request, and reports to the run if the change is later reverted. */
public final class Reverts {
  private static final Set<Controller.Tool> AUTOSCALERS =
      Set.of(Controller.Tool.AUTOSCALER, Controller.Tool.KEDA);

  private Reverts() {}

  /** The values below these fields that a change replaces; none if it takes the last one back. */
  public static List<String> replaced(List<String> fields, HasMetadata read, HasMetadata changed) {
    JsonNode before = Json.mapper().valueToTree(read);
    JsonNode after = Json.mapper().valueToTree(changed);
    if (ChangeMark.isTakenBack(before, after)) {
      return List.of();
    }
    return fields.stream()
        .flatMap(field -> ChangeMark.replaced(field, before.at(field), after.at(field)).stream())
        .toList();
  }

  /**
   * The patch, which also notes what it replaces. An earlier note is removed.
   *
   * @param fields JSON pointers into the object as it was read
   */
  public static Map<String, Object> marked(
      Map<String, Object> patch, HasMetadata read, List<String> fields, Attempt attempt) {
    Optional<String> mark = ChangeMark.of(RunMark.of(attempt.call().run()), read, fields);
    if (mark.isEmpty() && Metadata.annotation(read, ChangeMark.ANNOTATION).isEmpty()) {
      return patch;
    }
    return annotated(patch, mark.orElse(null));
  }

  /** The patch or manifest with this mark. In a patch, null removes the mark. */
  @SuppressWarnings("NullAway") // A merge patch has null values, which its type does not tell.
  static Map<String, Object> annotated(Map<String, Object> patch, @Nullable String mark) {
    Map<String, Object> metadata = GivenFields.metadata(patch);
    Map<String, Object> annotations = new TreeMap<>();
    if (metadata.get("annotations") instanceof Map<?, ?> given) {
      given.forEach((key, value) -> annotations.put(String.valueOf(key), value));
    } else if (metadata.containsKey("annotations")) {
      // The patch removes all annotations.
      return patch;
    }
    annotations.put(ChangeMark.ANNOTATION, mark);
    metadata.put("annotations", annotations);
    Map<String, Object> all = new TreeMap<>(patch);
    all.put("metadata", metadata);
    return all;
  }

  /** Who has reverted the change that this run has made to the object, and when. */
  public static Optional<Text> ofThisRun(
      HasMetadata object, Attempt attempt, KubernetesClient client) {
    return revert(object, attempt)
        .filter(revert -> !revert.by().isEmpty() || autoscaler(object, client).isEmpty())
        .map(Reverts::said);
  }

  private static Optional<ChangeMark.Revert> revert(HasMetadata object, Attempt attempt) {
    if (Metadata.annotation(object, ChangeMark.ANNOTATION).isEmpty()) {
      return Optional.empty();
    }
    return ChangeMark.revertOf(Json.mapper().valueToTree(object))
        .filter(revert -> revert.run().equals(RunMark.of(attempt.call().run())));
  }

  private static Text said(ChangeMark.Revert revert) {
    if (revert.by().isEmpty()) {
      return Text.of("object.zero-again");
    }
    return revert.at().isPresent()
        ? Text.of("object.reverted", revert.by(), revert.field(), revert.at().get())
        : Text.of("object.reverted-untimed", revert.by(), revert.field());
  }

  /** Which autoscaler has set the replicas since this run did. That is its job, and no revert. */
  public static Optional<Text> autoscaled(
      HasMetadata workload, Attempt attempt, KubernetesClient client) {
    JsonNode object = Json.mapper().valueToTree(workload);
    Optional<String> manager = ChangeMark.autoscalerSince(RunMark.of(attempt.call().run()), object);
    if (manager.isPresent()) {
      String name = autoscaler(workload, client).orElse(manager.get());
      return Optional.of(
          Text.of("object.autoscaled", name, object.at(ChangeMark.REPLICAS).asLong()));
    }
    return revert(workload, attempt)
        .filter(revert -> revert.by().isEmpty())
        .flatMap(_ -> autoscaler(workload, client))
        .map(name -> Text.of("object.zero-under-autoscaler", name));
  }

  private static Optional<String> autoscaler(HasMetadata workload, KubernetesClient client) {
    return new ControllerSearch(client)
        .of(workload, ChangeMark.REPLICAS).chain().stream()
            .filter(one -> AUTOSCALERS.contains(one.tool()))
            .findFirst()
            .map(Controller::shown);
  }
}
