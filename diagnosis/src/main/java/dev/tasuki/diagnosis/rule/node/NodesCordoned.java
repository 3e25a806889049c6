package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** Nodes that the pod may use are cordoned, and it fits on no other. */
public final class NodesCordoned implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    List<ApiObject> cordoned =
        pod.eligible().stream().filter(node -> node.at("/spec/unschedulable").asBoolean()).toList();
    if (cordoned.isEmpty() || NoRoom.tooLarge(pod).isPresent()) {
      return Optional.empty();
    }
    return NodeDown.of(failure, cordoned.getFirst())
        .or(
            () ->
                Optional.of(
                    failure
                        .suspect(
                            new Suspect(
                                CauseKind.NODE_CORDONED,
                                cordoned.getFirst(),
                                Text.of(
                                    "diagnosis.cordoned",
                                    failure.workload(),
                                    Phrases.some(cordoned))))
                        .because(
                            Phrases.edited(
                                failure.situation(), cordoned.getFirst(), "spec.unschedulable"))
                        .because(pod.scheduler())
                        .fix(ProposedFix.uncordon(cordoned))));
  }
}
