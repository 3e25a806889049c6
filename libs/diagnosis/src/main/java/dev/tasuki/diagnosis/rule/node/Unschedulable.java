package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.NODE_SELECTION;
import static dev.tasuki.diagnosis.change.TemplateFields.POD_AFFINITY;
import static dev.tasuki.diagnosis.change.TemplateFields.SCHEDULER;
import static dev.tasuki.diagnosis.change.TemplateFields.TOLERATIONS;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The pod has no node for another reason, or no scheduler has looked at it. */
public final class Unschedulable implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    Suspect suspect =
        failure
            .suspect(
                new Suspect(
                    CauseKind.UNSCHEDULABLE,
                    schedulersNode(pod).orElse(failure.workload().resource()),
                    Text.of(
                        "diagnosis.unschedulable",
                        failure.pod(),
                        failure.workload(),
                        failure.situation().age(pod.pod().created()))))
            .reason(pod.message().isEmpty() ? "no-scheduler" : "")
            .because(
                pod.message().isEmpty()
                    ? Text.of("diagnosis.no-scheduler", pod.pod().text("/spec/schedulerName"))
                    : pod.scheduler())
            .advise(Text.of("diagnosis.unschedulable-advice"));
    return Optional.of(
        failure.orRelease(suspect, anyOf(SCHEDULER, NODE_SELECTION, POD_AFFINITY, TOLERATIONS)));
  }

  /**
   * Where the default scheduler runs, if it is silent and the cluster has one node for its control
   * plane.
   */
  private static Optional<ApiObject> schedulersNode(Unplaced pod) {
    List<ApiObject> nodes =
        pod.failure().cluster().all("Node").filter(NodeUse::isControlPlane).toList();
    boolean silent =
        pod.message().isEmpty()
            && pod.pod().text("/spec/schedulerName").equals("default-scheduler");
    return silent && nodes.size() == 1 ? Optional.of(nodes.getFirst()) : Optional.empty();
  }
}
