package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.LABELS;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Karpenter, EKS Auto Mode, the Cluster Autoscaler or Fargate is making a node for the pod, or has
 * reached a limit.
 */
public final class NodesOnDemand implements SchedulingRule {
  /** Karpenter and the Cluster Autoscaler give up on a node after this time. */
  private static final Duration TO_COME = Duration.ofMinutes(15);

  private static final Duration FARGATE_STARTS = Duration.ofMinutes(5);
  private static final Pattern AT_LIMIT =
      Pattern.compile(
          "exceed limits for nodepool|limits have been exhausted|max node group size reached|max cluster .{0,40}limit reached|max total nodes");

  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    Optional<ApiEvent> last = lastWord(pod);
    if (last.filter(event -> AT_LIMIT.matcher(event.message()).find()).isPresent()) {
      return Optional.of(
          failure
              .suspect(CauseKind.NODE_POOL, Text.of("diagnosis.pool-limit", failure.workload()))
              .advise(Text.of("diagnosis.pool-limit-advice")));
    }
    if (last.filter(NodesOnDemand::promisesANode).isPresent() || startsOnFargate(pod)) {
      return Optional.of(coming(failure));
    }
    if (lacksFargateProfile(pod)) {
      return Optional.of(
          failure.orRelease(
              failure
                  .suspect(
                      CauseKind.FARGATE_PROFILE, Text.of("diagnosis.fargate", failure.workload()))
                  .because(pod.scheduler())
                  .advise(Text.of("diagnosis.fargate-advice")),
              LABELS));
    }
    return Optional.empty();
  }

  private static Suspect coming(Failure failure) {
    Instant created = failure.pod().resource().created();
    String age = failure.situation().age(created);
    if (failure.situation().within(TO_COME, created)) {
      return failure
          .suspect(CauseKind.NODE_COMING, Text.of("diagnosis.node-coming", failure.workload(), age))
          .advise(Text.of("diagnosis.node-coming-advice"));
    }
    return failure
        .suspect(CauseKind.NODE_POOL, Text.of("diagnosis.node-overdue", failure.workload(), age))
        .advise(Text.of("diagnosis.node-overdue-advice"));
  }

  /** The latest event in which whoever makes nodes speaks of the pod. */
  static Optional<ApiEvent> lastWord(Unplaced pod) {
    return pod.failure()
        .cluster()
        .events(pod.pod())
        .filter(event ->
            promisesANode(event)
                || event.is("NotTriggerScaleUp")
                || (event.is("FailedScheduling") && isKarpenters(event.message())))
        .findFirst();
  }

  static Text said(Unplaced pod) {
    return lastWord(pod)
        .map(event -> Text.of("diagnosis.provisioner", Phrases.quoted(event.message())))
        .orElse(Text.EMPTY);
  }

  /** Karpenter reports with the same reason as the scheduler. */
  static boolean isKarpenters(String message) {
    return message.startsWith("Failed to schedule pod");
  }

  private static boolean promisesANode(ApiEvent event) {
    return event.is("Nominated") || event.is("TriggeredScaleUp");
  }

  private static boolean isForFargate(Unplaced pod) {
    return pod.pod().text("/spec/schedulerName").equals("fargate-scheduler");
  }

  private static boolean startsOnFargate(Unplaced pod) {
    return isForFargate(pod)
        && pod.message().isEmpty()
        && pod.failure().situation().within(FARGATE_STARTS, pod.pod().created());
  }

  /** EKS gives a pod to Fargate's scheduler when it is created, if a profile matches it then. */
  private static boolean lacksFargateProfile(Unplaced pod) {
    Cluster cluster = pod.failure().cluster();
    return !isForFargate(pod)
        && lastWord(pod).isEmpty()
        && cluster.hasAll("Node", "")
        && cluster.all("Node").findAny().isPresent()
        && cluster.all("Node").allMatch(NodeUse::isFargate);
  }
}
