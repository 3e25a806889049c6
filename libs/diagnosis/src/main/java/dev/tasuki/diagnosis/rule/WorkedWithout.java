package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.change.RevisionHistory;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides whether a fix may remove a safeguard, such as a NetworkPolicy or a taint. That a
 * safeguard is new does not make it a mistake, because everything is new in a new namespace. The
 * snapshot has to show that what it blocks was working when it was imposed. Without such evidence,
 * the answer is no.
 *
 * @param imposed when the safeguard was created or tightened
 * @param margin for how long the workload must have been running by then
 */
public record WorkedWithout(Situation situation, Instant imposed, Duration margin) {
  /**
   * For a safeguard that keeps pods from starting. Times are in whole seconds, so a difference of
   * one may be a single moment.
   */
  public WorkedWithout(Situation situation, Instant imposed) {
    this(situation, imposed, Duration.ofSeconds(2));
  }

  /** A pod can be Ready before its first call, and an installation may apply its policies last. */
  public static WorkedWithout forCalls(Situation situation, Instant imposed) {
    return new WorkedWithout(situation, imposed, Duration.ofSeconds(15));
  }

  /** Whether the safeguard is recent, and the workload's present release was working until then. */
  public boolean isShownFor(Workload workload) {
    if (!situation.recent(imposed)) {
      return false;
    }
    if (workload.isJob()) {
      return lastRunSucceeded(workload.resource());
    }
    return isEarlier(released(workload))
        && (workload.pods().stream().anyMatch(this::wasReady)
            || wasAvailable(workload.resource())
            || hadPodThatIsGone(workload));
  }

  /** The same, and none of the errors that the safeguard explains is older than it. */
  public boolean isShownFor(Workload workload, List<ErrorLine> errors) {
    return isShownFor(workload)
        && errors.stream().noneMatch(error -> error.since().isBefore(imposed));
  }

  private Instant released(Workload workload) {
    RevisionHistory history = RevisionHistory.of(situation.cluster(), workload);
    return history.all().isEmpty()
        ? workload.resource().created()
        : history.firstRolledOut(history.all().getLast());
  }

  /** The condition of a pod that has never been Ready dates from before its containers started. */
  private boolean wasReady(Pod pod) {
    if (pod.ready()) {
      return isEarlier(pod.readySince());
    }
    return turnedFalseSince(pod.resource(), "Ready")
        && pod.containers().stream().allMatch(one -> isEarlier(one.started()));
  }

  /** The conditions of a Deployment outlast its pods and their events. */
  private boolean wasAvailable(ApiObject deployment) {
    boolean rolledOut =
        deployment
            .condition("Progressing", "True")
            .filter(one -> one.path("reason").asText().equals("NewReplicaSetAvailable"))
            .filter(one -> isEarlier(ApiFields.time(one.path("lastUpdateTime"))))
            .isPresent();
    // A Deployment without replicas counts as available too.
    boolean wasIdle = wasScaledSince(deployment, "from 0") && !wasScaledSince(deployment, "to 0");
    return rolledOut && !wasIdle && turnedFalseSince(deployment, "Available");
  }

  private boolean wasScaledSince(ApiObject deployment, String words) {
    return situation
        .cluster()
        .events(deployment)
        .filter(event -> event.is("ScalingReplicaSet") && !event.at().isBefore(imposed))
        .anyMatch(event -> event.message().contains(words));
  }

  private boolean hadPodThatIsGone(Workload workload) {
    return situation
        .cluster()
        .events(workload.namespace())
        .filter(event -> event.object().startsWith("Pod/") && workload.named(event.about()))
        .collect(
            Collectors.groupingBy(
                event -> event.about() + " " + event.resource().text("/involvedObject/uid")))
        .values()
        .stream()
        .anyMatch(this::ranUntilStopped);
  }

  /**
   * Whether the events of one pod show that it ran without a failure, and was stopped only later.
   */
  private boolean ranUntilStopped(List<ApiEvent> events) {
    return events.stream().anyMatch(event -> event.is("Killing") && !event.at().isBefore(imposed))
        && events.stream().noneMatch(event -> event.is("Started") && !isEarlier(event.at()))
        && events.stream().noneMatch(event -> event.is("BackOff") || event.is("Unhealthy"));
  }

  private boolean lastRunSucceeded(ApiObject job) {
    return job.owner().startsWith("CronJob/")
        && situation
            .cluster()
            .all("Job", job.namespace())
            .filter(other -> other.owner().equals(job.owner()) && isEarlier(other.created()))
            .max(Comparator.comparing(ApiObject::created))
            .filter(last -> last.at("/spec/template/spec").equals(job.at("/spec/template/spec")))
            .flatMap(last -> last.condition("Complete", "True"))
            .isPresent();
  }

  private boolean turnedFalseSince(ApiObject object, String condition) {
    return object
        .condition(condition, "False")
        .filter(one -> !ApiFields.time(one.path("lastTransitionTime")).isBefore(imposed))
        .isPresent();
  }

  /** A time that is not recorded reads as the epoch, and proves nothing. */
  private boolean isEarlier(Instant at) {
    return at.isAfter(Instant.EPOCH) && !at.plus(margin).isAfter(imposed);
  }
}
