package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The scheduler reports cordoned nodes, and nothing else would keep the pod from them. */
public final class NodesCordoned implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    if (!pod.says("unschedulable")) {
      return Optional.empty();
    }
    Failure failure = pod.failure();
    List<ApiObject> candidates = pod.candidates();
    List<ApiObject> cordoned = candidates.stream().filter(NodeUse::isCordoned).toList();
    boolean noOther = !cordoned.isEmpty() && cordoned.size() == candidates.size();
    if (noOther && cordoned.stream().allMatch(node -> NodeDown.of(failure, node).isPresent())) {
      return NodeDown.of(failure, cordoned.getFirst());
    }
    List<ApiObject> fitting =
        cordoned.stream()
            .filter(node ->
                NodeDown.of(failure, node).isEmpty()
                    && pod.taints(node).isEmpty()
                    && pod.mayFit(node)
                    && (noOther || !isCordonedForLong(pod, node)))
            .toList();
    if (fitting.isEmpty()) {
      return Optional.empty();
    }
    ApiObject first = fitting.getFirst();
    Text summary = Text.of("diagnosis.cordoned", failure.workload(), Phrases.some(fitting));
    Suspect suspect =
        failure
            .suspect(new Suspect(CauseKind.NODE_CORDONED, first, summary))
            .because(Phrases.edited(failure.situation(), first, "spec.unschedulable"))
            .because(pod.scheduler());
    if (fitting.stream().anyMatch(NodeUse::isCordonedOnPurpose)) {
      return Optional.of(suspect.advise(Text.of("diagnosis.cordon-intended")));
    }
    List<ApiObject> lately =
        fitting.stream().filter(node -> !isCordonedForLong(pod, node)).toList();
    return Optional.of(
        lately.isEmpty()
            ? suspect.advise(Text.of("diagnosis.cordon-old", first.name()))
            : suspect.fix(ProposedFix.uncordon(lately)));
  }

  /**
   * A node that was cordoned long ago is not the cause. The new problem is whatever keeps the pod
   * off the other nodes.
   */
  private static boolean isCordonedForLong(Unplaced pod, ApiObject node) {
    return Writes.edit(node, "spec.unschedulable")
        .filter(edit -> !pod.failure().situation().recent(edit.at()))
        .isPresent();
  }
}
