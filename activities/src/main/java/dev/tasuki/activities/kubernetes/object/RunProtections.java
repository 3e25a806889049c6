package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.kubernetes.node.TaintNode;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the generic actions from taking back what another run has put in place with a typed one: a
 * cordon, a taint, a quarantine, or a pause. The typed actions refuse that too.
 */
final class RunProtections {
  /**
   * A state that a run has brought about. It lasts while its annotation names the run and its field
   * stays as it is.
   */
  private record Protection(String annotation, String field, Predicate<JsonNode> inForce) {}

  private static final List<Protection> ALL =
      List.of(
          new Protection(CordonNode.OWNER_ANNOTATION, "/spec/unschedulable", JsonNode::asBoolean),
          new Protection(
              QuarantinePods.OWNER_ANNOTATION,
              "/metadata/labels",
              labels -> labels.has(QuarantinePods.LABEL)),
          new Protection(Rollout.PAUSED_BY, "/spec/paused", JsonNode::asBoolean),
          new Protection(
              PauseAutosync.OWNER_ANNOTATION,
              "/spec/syncPolicy/automated",
              automated ->
                  automated.isMissingNode() || !automated.path("enabled").asBoolean(true)));

  private final JsonNode before;
  private final ObjectPlace place;
  private final String ownMark;

  RunProtections(GenericKubernetesResource found, ObjectPlace place, Attempt attempt) {
    this.before = Json.mapper().valueToTree(found);
    this.place = place;
    this.ownMark = RunMark.of(attempt.call().run());
  }

  /**
   * Refuses a change after which the object would be so.
   *
   * @throws RunbookException {@code TARGET_UNTOUCHABLE}
   */
  void checkChange(GenericKubernetesResource changed) {
    JsonNode after = Json.mapper().valueToTree(changed);
    for (Protection one : ALL) {
      String owner = annotation(before, one.annotation());
      boolean undone =
          !before.at(one.field()).equals(after.at(one.field()))
              || !owner.equals(annotation(after, one.annotation()));
      if (undone
          && isAnothers(owner)
          && one.inForce().test(before.at(one.field()))
          && !wasSetAgainByAnother(one)) {
        throw refused(one.field(), owner);
      }
    }
    checkTaints(after);
    if (isQuarantinePolicy() && !before.path("spec").equals(after.path("spec"))) {
      throw quarantinePolicy();
    }
  }

  /**
   * Likewise for its deletion. A node or pod that is deleted serves nobody, so only the policy of a
   * quarantine counts.
   */
  void checkDeletion() {
    if (isQuarantinePolicy()) {
      throw quarantinePolicy();
    }
  }

  /**
   * kubectl leaves the annotation in place when it takes a cordon or pause back, and may then set
   * one of its own.
   */
  private boolean wasSetAgainByAnother(Protection protection) {
    if (!before.at(protection.field()).isBoolean()) {
      return false;
    }
    String owned = "/fieldsV1" + protection.field().replace("/", "/f:");
    List<JsonNode> writers =
        before
            .at("/metadata/managedFields")
            .valueStream()
            .filter(entry -> !entry.at(owned).isMissingNode())
            .toList();
    return !writers.isEmpty()
        && writers.stream()
            .noneMatch(entry ->
                entry.path("manager").asText().equals(OneObject.FIELD_MANAGER)
                    // Tasuki hands a field of a chart back to Helm.
                    || HelmFields.isHelm(entry)
                    || entry
                        .at("/fieldsV1/f:metadata/f:annotations")
                        .has("f:" + protection.annotation()));
  }

  private void checkTaints(JsonNode after) {
    String owners = annotation(before, TaintNode.OWNERS_ANNOTATION);
    for (JsonNode taint : before.at("/spec/taints")) {
      String shown =
          "%s=%s:%s"
              .formatted(
                  taint.path("key").asText(),
                  taint.path("value").asText(),
                  taint.path("effect").asText());
      String owner = taintOwner(owners, shown);
      boolean stays =
          after
              .at("/spec/taints")
              .valueStream()
              .anyMatch(one ->
                  Stream.of("key", "value", "effect")
                      .allMatch(part -> one.path(part).equals(taint.path(part))));
      if (isAnothers(owner)
          && !(stays
              && owner.equals(taintOwner(annotation(after, TaintNode.OWNERS_ANNOTATION), shown)))) {
        throw refused(shown, owner);
      }
    }
  }

  /** The annotation is a JSON object, which anybody may have written over. */
  private static String taintOwner(String owners, String taint) {
    Matcher entry =
        Pattern.compile(Pattern.quote(Json.write(taint)) + ": ?\"([^\"]*)\"").matcher(owners);
    return entry.find() ? entry.group(1) : "";
  }

  private boolean isQuarantinePolicy() {
    return place.kind().equals("NetworkPolicy")
        && before.at("/spec/podSelector/matchLabels").has(QuarantinePods.LABEL);
  }

  private boolean isAnothers(String owner) {
    return !owner.isEmpty() && !owner.equals(ownMark);
  }

  private static String annotation(JsonNode object, String key) {
    return object.at("/metadata/annotations").path(key).asText();
  }

  private RunbookException refused(String what, String owner) {
    return new RunbookException(
        RunbookError.TARGET_UNTOUCHABLE,
        Text.of(
            "object.of-another-run",
            what,
            place.shown(),
            AnswerLimits.text(owner.split(" ", 2)[0])));
  }

  private RunbookException quarantinePolicy() {
    return new RunbookException(
        RunbookError.TARGET_UNTOUCHABLE, Text.of("object.quarantine-policy", place.shown()));
  }
}
