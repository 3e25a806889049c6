package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells the pods that fail from those that are only starting, or that have recovered. No rule waits
 * for a pod itself, because no rule sees a pod that is within its start-up time.
 */
public record PodHealth(Situation situation) {
  private static final Duration RESTARTED = Duration.ofMinutes(10);
  private static final Duration KILLED = Duration.ofHours(1);

  /** A kubelet repeats a first mount, or restarts a container after its back-off, by then. */
  private static final Duration RETRYING = Duration.ofSeconds(20);

  /** Controllers, the scheduler and a kubelet react within this time. */
  private static final Duration REACTING = Duration.ofSeconds(30);

  /** A kubelet has pulled most images, and a load balancer has checked a target, by then. */
  private static final Duration PREPARING = Duration.ofMinutes(3);

  private static final Duration LONGEST_START = Duration.ofMinutes(10);

  /** Waiting does not change these answers to a kubelet. */
  private static final Pattern FINAL_ANSWER =
      Pattern.compile("not found|statuscode: 4|too low|failed to assign an IP");

  /** Its pods that are not Ready or keep restarting, the worst first. */
  List<Pod> failing(Workload workload) {
    ApiObject object = workload.resource();
    boolean asked = situation.asksAbout(workload);
    boolean over =
        object
            .condition("Failed", "True")
            .filter(one -> !asked && !situation.recent(transition(one)))
            .isPresent();
    if (over || object.condition("Complete", "True").isPresent()) {
      return List.of();
    }
    return workload.pods().stream()
        .filter(pod ->
            pod.live() ? isUnwell(workload, pod, asked) : workload.runsOnce() && pod.failed())
        .sorted(Pod.bySeverity().reversed())
        .toList();
  }

  /** None of its pods fails, and some are being added, replaced or removed. */
  public boolean isSettling(Workload workload) {
    if (!situation.failing(workload).isEmpty() || Refusal.of(situation, workload).isPresent()) {
      return false;
    }
    Duration available = REACTING.plusSeconds(workload.resource().number("/spec/minReadySeconds"));
    return workload.ready().size() < workload.live().size()
        || workload.pods().stream()
            .flatMap(pod -> pod.resource().deleted().stream())
            .anyMatch(due -> situation.within(REACTING, due))
        || workload.ready().stream().anyMatch(pod -> situation.within(available, pod.readySince()))
        || (workload.lacksPods()
            && workload.pods().stream().noneMatch(Pod::failed)
            && situation.within(REACTING, workload.resource().written()));
  }

  /** Whether this kind of probe of a pod has passed: in that pod earlier, or in a Ready sibling. */
  public static boolean hasPassed(Workload workload, Pod pod, String kind) {
    JsonNode spec = pod.worst().spec();
    return (kind.equals("readiness") && wasReady(pod))
        || workload.ready().stream()
            .flatMap(sibling -> sibling.containers().stream())
            .filter(other -> other.restarts() == 0 && !pod.containers().contains(other))
            .anyMatch(other ->
                Stream.of("image", kind + "Probe")
                    .allMatch(key -> other.spec().path(key).equals(spec.path(key))));
  }

  /** It is being stopped, or has yet to become Ready and has not failed. */
  static boolean comesOrGoes(Pod pod) {
    boolean comes =
        pod.starting() || (pod.worst().running() && pod.worst().restarts() < 2 && !wasReady(pod));
    return pod.resource().deleted().isPresent() || (pod.live() && !pod.ready() && comes);
  }

  /** The condition of a pod that has never been Ready dates from before its container started. */
  private static boolean wasReady(Pod pod) {
    return pod.worst().running() && failingSince(pod).isAfter(pod.worst().started().plusSeconds(2));
  }

  /** Since when a pod has certainly failed. Between two crashes it may have been Ready. */
  public static Instant failingSince(Pod pod) {
    Instant ended = pod.worst().ended();
    Instant unready =
        pod.resource().condition("Ready", "False").map(PodHealth::transition).orElse(ended);
    return ApiFields.latest(Stream.of(pod.resource().created(), unready));
  }

  /** The same, or its first crash as far as the kubelet's back-off and its last run suggest. */
  public static Instant firstFailure(Pod pod) {
    Container container = pod.worst();
    Instant first = container.end().isEmpty() ? Instant.MAX : container.ended();
    for (int restart = 1; restart < Math.min(1_000, container.restarts()); restart++) {
      first = first.minus(container.lastRun()).minusSeconds(restart < 6 ? 5L << restart : 300);
    }
    Duration slack = RETRYING.multipliedBy(container.restarts() - 1L);
    return first.isBefore(failingSince(pod).minus(RETRYING))
        ? ApiFields.latest(Stream.of(pod.resource().created(), first.minus(slack)))
        : failingSince(pod);
  }

  private boolean isUnwell(Workload workload, Pod pod, boolean asked) {
    Container container = pod.worst();
    // A single restart counts only for what was asked about.
    boolean restarts =
        situation.within(asked && container.outOfMemory() ? KILLED : RESTARTED, container.ended())
            && (asked || container.restarts() > 1 || container.outOfMemory());
    if (pod.ready()) {
      return restarts && !hasRecovered(container);
    }
    boolean hadWorked = container.lastRun().compareTo(REACTING.multipliedBy(2)) > 0;
    return !(workload.resource().is("Pod") && pod.worksThroughSteps())
        && (restarts
            || (container.end().isPresent() && !hadWorked)
            || workload.resource().condition("Progressing", "False").isPresent()
            || !isStarting(workload, pod, container));
  }

  /**
   * It has now run for much longer than it did before its last end. That shows sooner if it had
   * given up by itself, as programs do while a dependency starts, and no request fails.
   */
  private boolean hasRecovered(Container container) {
    boolean gaveUp = container.end().filter(end -> end.path("exitCode").asInt() < 128).isPresent();
    Duration margin = Duration.ofSeconds(gaveUp && !situation.traffic().fails() ? 10 : 60);
    Duration proof = container.lastRun().multipliedBy(2).plus(margin);
    return container.running()
        && !container.outOfMemory()
        && !situation.within(proof, container.started());
  }

  private boolean isStarting(Workload workload, Pod pod, Container container) {
    Instant created = pod.resource().created();
    if (pod.node().isEmpty()) {
      return situation.within(REACTING, created) && mayYetBePlaced(workload, pod);
    }
    List<ApiEvent> warnings =
        situation
            .cluster()
            .events(pod.resource())
            .filter(event -> event.isWarning() && !event.is("FailedScheduling"))
            .filter(event -> !event.at().isBefore(container.started()))
            .toList();
    boolean answered =
        warnings.stream().anyMatch(event -> FINAL_ANSWER.matcher(event.message()).find())
            && !(container.running() && hasPassed(workload, pod, "readiness"));
    if (answered || wasReady(pod)) {
      return false;
    }
    if (container.ready()) {
      // Only a readiness gate is left, which a load balancer may have judged already.
      return situation.within(PREPARING, created)
          && !pod.resource().list("/spec/readinessGates").isEmpty()
          && pod.resource().list("/status/conditions").stream()
              .noneMatch(one -> one.path("reason").asText().startsWith("Target."));
    }
    if (container.running()) {
      return situation.within(timeToStart(workload, container), container.started());
    }
    if (container.end().isPresent()) {
      return container.waiting().isEmpty() && situation.within(REACTING, container.ended());
    }
    return (container.waiting().isEmpty() || container.starting())
        && situation.within(warnings.isEmpty() ? PREPARING : RETRYING, created);
  }

  /**
   * The scheduler has not judged it, or it waits for a new volume or for its predecessor's place.
   */
  private boolean mayYetBePlaced(Workload workload, Pod pod) {
    String said =
        pod.resource()
            .condition("PodScheduled", "False")
            .map(one -> one.path("message").asText())
            .orElse("");
    boolean claimsFail =
        situation
            .cluster()
            .events(workload.namespace())
            .anyMatch(event -> event.is("ProvisioningFailed") || event.is("FailedBinding"));
    return said.isEmpty()
        || (said.contains("unbound immediate") && !claimsFail)
        || workload.pods().stream()
            .anyMatch(old -> old.resource().deleted().isPresent() && old.ready());
  }

  /** What its probes allow, and at least twice what the workload's Ready pods needed. */
  private Duration timeToStart(Workload workload, Container container) {
    Duration allowed =
        container.patience("startup").plus(container.patience("readiness")).plus(REACTING);
    return workload.ready().stream()
        .map(pod -> Duration.between(pod.worst().started(), pod.readySince()).multipliedBy(2))
        .filter(taken -> taken.compareTo(LONGEST_START) < 0)
        .reduce(allowed, (one, other) -> one.compareTo(other) > 0 ? one : other);
  }

  private static Instant transition(JsonNode condition) {
    return ApiFields.time(condition.path("lastTransitionTime"));
  }
}
