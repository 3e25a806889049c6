package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Symptom;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the container that best shows why a set of pods is unhealthy. */
final class PodSymptoms {
  private static final Set<String> STARTING = Set.of("PodInitializing", "ContainerCreating");

  private PodSymptoms() {}

  static boolean evicted(Pod pod) {
    return "Evicted".equals(pod.getStatus().getReason());
  }

  static Instant lastRestart(List<Pod> pods) {
    return pods.stream()
        .flatMap(PodSymptoms::statuses)
        .map(status -> time(ended(status.getLastState())))
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  static Symptom worst(List<Pod> pods) {
    return pods.stream()
        .filter(pod -> !PodFields.terminating(pod))
        .max(
            Comparator.comparing(PodSymptoms::fails)
                .thenComparing(pod -> statuses(pod).anyMatch(PodSymptoms::stuck))
                .thenComparing(PodSymptoms::lastFailure)
                .thenComparing(PodSymptoms::evicted)
                .thenComparing(pod -> !PodFields.ready(pod) && !PodFields.finished(pod)))
        .map(PodSymptoms::of)
        .orElse(new Symptom("", "", "", false, "", "", "", 0, 0, 0, 0));
  }

  /** A replacement that is only starting does not outrank the pod that was evicted. */
  private static boolean fails(Pod pod) {
    boolean starting =
        !pod.getStatus().getContainerStatuses().isEmpty()
            && statuses(pod).allMatch(status -> waiting(status).isPresent() && !stuck(status));
    return !PodFields.ready(pod) && !PodFields.finished(pod) && !starting;
  }

  private static Instant lastFailure(Pod pod) {
    Instant ended = time(ended(worstContainer(pod)));
    return evicted(pod) && ended.equals(Instant.EPOCH)
        ? FlatFields.moment(pod.getMetadata().getCreationTimestamp())
        : ended;
  }

  /** Between two restarts a kubelet reports the container as terminated for a long time. */
  private static boolean crashLoops(ContainerStatus status) {
    return FlatFields.number(status.getRestartCount()) > 0
        && !Boolean.TRUE.equals(status.getReady())
        && ended(status.getState()).isPresent();
  }

  /** What the pod's status, its scheduler or the container's last end says. */
  private static String message(Pod pod, ContainerStateTerminated ended) {
    return Stream.concat(
            Stream.of(pod.getStatus().getMessage(), ended.getMessage()),
            pod.getStatus().getConditions().stream()
                .filter(condition -> "PodScheduled".equals(condition.getType()))
                .map(PodCondition::getMessage))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
  }

  private static ContainerStatus worstContainer(Pod pod) {
    return statuses(pod)
        .max(
            Comparator.comparing(PodSymptoms::stuck)
                .thenComparing(status -> !Boolean.TRUE.equals(status.getReady()))
                .thenComparing(status -> time(ended(status))))
        .orElseGet(ContainerStatus::new);
  }

  private static Symptom of(Pod pod) {
    ContainerStatus status = worstContainer(pod);
    Predicate<Container> named = container -> container.getName().equals(status.getName());
    ResourceRequirements resources =
        Stream.concat(
                pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
            .filter(named)
            .findFirst()
            .map(Container::getResources)
            .orElseGet(ResourceRequirements::new);
    Optional<ContainerStateWaiting> waiting = waiting(status).filter(_ -> !evicted(pod));
    String reason =
        crashLoops(status) && !PodFields.finished(pod)
            ? "CrashLoopBackOff"
            : Objects.requireNonNullElse(pod.getStatus().getReason(), pod.getStatus().getPhase());
    ContainerStateTerminated ended = ended(status).orElseGet(ContainerStateTerminated::new);
    String message = message(pod, ended);
    return new Symptom(
        pod.getMetadata().getName(),
        FlatFields.text(pod.getSpec().getNodeName(), FlatFields.NAME),
        FlatFields.text(status.getName(), 63),
        pod.getSpec().getInitContainers().stream().anyMatch(named),
        FlatFields.text(waiting.map(ContainerStateWaiting::getReason).orElse(reason), 128),
        FlatFields.text(
            Masks.over(waiting.map(ContainerStateWaiting::getMessage).orElse(message)),
            FlatFields.TEXT),
        FlatFields.text(ended.getReason(), 128),
        FlatFields.number(ended.getExitCode()),
        FlatFields.number(status.getRestartCount()),
        Math.round(FlatFields.amount(resources.getRequests(), "memory")),
        Math.round(FlatFields.amount(resources.getLimits(), "memory")));
  }

  private static Stream<ContainerStatus> statuses(Pod pod) {
    return Stream.concat(
        pod.getStatus().getContainerStatuses().stream(),
        pod.getStatus().getInitContainerStatuses().stream());
  }

  private static boolean stuck(ContainerStatus status) {
    return crashLoops(status)
        || waiting(status)
            .map(ContainerStateWaiting::getReason)
            .filter(reason -> !STARTING.contains(reason))
            .isPresent();
  }

  private static Optional<ContainerStateWaiting> waiting(ContainerStatus status) {
    return Optional.ofNullable(status.getState()).map(ContainerState::getWaiting);
  }

  /** Ignores an init container that completed successfully. */
  private static Optional<ContainerStateTerminated> ended(ContainerStatus status) {
    return ended(status.getState())
        .filter(end -> FlatFields.number(end.getExitCode()) != 0)
        .or(() -> ended(status.getLastState()));
  }

  private static Optional<ContainerStateTerminated> ended(@Nullable ContainerState state) {
    return Optional.ofNullable(state).map(ContainerState::getTerminated);
  }

  private static Instant time(Optional<ContainerStateTerminated> ended) {
    return FlatFields.moment(ended.map(ContainerStateTerminated::getFinishedAt).orElse(""));
  }
}
