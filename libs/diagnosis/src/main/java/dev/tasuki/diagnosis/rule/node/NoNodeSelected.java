package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.NODE_SELECTION;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** No node that runs workloads has the labels that the pod asks for. */
public final class NoNodeSelected implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    String asked =
        (ApiFields.pairs(pod.pod().at("/spec/nodeSelector"))
                + " "
                + ApiSelectors.shown(pod.affinity()))
            .strip();
    boolean none =
        failure.cluster().hasAll("Node", "")
            ? selectsNoWorker(pod)
            : pod.says("available: \\d+ node\\(s\\) didn't match Pod's node affinity/selector$");
    if (!none || asked.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        pod.orRelease(
            failure
                .suspect(
                    CauseKind.NODE_SELECTOR,
                    Text.of("diagnosis.node-selector", failure.workload(), asked))
                .reason(fitsItsSelector(pod) ? "affinity" : "selector")
                .because(pod.scheduler())
                .advise(Text.of("diagnosis.node-selector-advice")),
            NODE_SELECTION));
  }

  private static boolean selectsNoWorker(Unplaced pod) {
    List<ApiObject> selected = pod.selected();
    boolean onlyControlPlane =
        selected.stream()
            .allMatch(node ->
                NodeUse.isControlPlane(node)
                    && (NodeUse.isCordoned(node) || !pod.taints(node).isEmpty()));
    boolean wantsControlPlane =
        pod.pod().at("/spec/nodeSelector").toString().matches(".*(control-plane|master).*");
    return selected.isEmpty()
        || (onlyControlPlane && !wantsControlPlane && pod.says("node affinity/selector"));
  }

  /** Then it is the node affinity that excludes the nodes. */
  private static boolean fitsItsSelector(Unplaced pod) {
    JsonNode selector = pod.pod().at("/spec/nodeSelector");
    return !pod.affinity().isMissingNode()
        && (selector.isEmpty()
            || pod.failure()
                .cluster()
                .all("Node")
                .anyMatch(node -> ApiSelectors.has(selector, node.labels())));
  }
}
