package dev.tasuki.activities.kubernetes.view;

import dev.tasuki.catalogue.kubernetes.object.FlatPod;
import dev.tasuki.catalogue.kubernetes.object.ObjectHead;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads pods. */
final class FlatPods {
  private static final Comparator<ContainerStateTerminated> BY_TIME =
      Comparator.comparing(ended -> FlatFields.moment(ended.getFinishedAt()));

  private FlatPods() {}

  static FlatPod of(ObjectHead head, Pod pod) {
    PodSpec spec = Objects.requireNonNullElseGet(pod.getSpec(), PodSpec::new);
    PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    List<ContainerStatus> containers = status.getContainerStatuses();
    // While an init container fails, the others only say "PodInitializing".
    List<ContainerStatus> inOrder =
        Stream.concat(
                status.getInitContainerStatuses().stream()
                    .filter(one -> !waiting(List.of(one)).isEmpty()),
                containers.stream())
            .toList();
    Optional<ContainerStateTerminated> ended = lastEnded(inOrder);
    return new FlatPod(
        head,
        PodFields.ready(pod),
        FlatFields.text(status.getPhase(), 32),
        FlatFields.text(spec.getNodeName(), FlatFields.NAME),
        containers.stream().mapToLong(one -> FlatFields.number(one.getRestartCount())).sum(),
        FlatFields.text(status.getReason(), 128),
        FlatFields.message(status.getMessage()),
        waiting(inOrder),
        ended.map(one -> FlatFields.text(one.getReason(), 128)).orElse(""),
        FlatFields.moment(ended.map(ContainerStateTerminated::getFinishedAt).orElse("")),
        FlatFields.text(spec.getServiceAccountName(), FlatFields.NAME),
        FlatFields.text(spec.getPriorityClassName(), FlatFields.NAME),
        FlatFields.text(status.getQosClass(), 32),
        PodFields.requested(spec, "cpu"),
        Math.round(PodFields.requested(spec, "memory")),
        memoryLimit(spec),
        spec.getVolumes().stream().anyMatch(volume -> volume.getEmptyDir() != null),
        FlatFields.some(
            spec.getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null)
                .map(volume -> volume.getPersistentVolumeClaim().getClaimName())),
        FlatFields.some(
            spec.getContainers().stream().map(one -> FlatFields.text(one.getImage(), 512))));
  }

  static ResourceRequirements requests(Container container) {
    return Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new);
  }

  /** A pod is only limited as far as each of its containers is. */
  private static long memoryLimit(List<Container> containers) {
    long[] limits =
        containers.stream()
            .mapToLong(one -> FlatFields.whole(requests(one).getLimits(), "memory"))
            .toArray();
    long together = 0;
    for (long limit : limits) {
      if (limit == 0) {
        return 0;
      }
      together += limit;
    }
    return together;
  }

  private static String waiting(List<ContainerStatus> containers) {
    return containers.stream()
        .map(ContainerStatus::getState)
        .filter(state -> state != null && state.getWaiting() != null)
        .map(state -> FlatFields.text(state.getWaiting().getReason(), 128))
        .findFirst()
        .orElse("");
  }

  private static Optional<ContainerStateTerminated> lastEnded(List<ContainerStatus> containers) {
    return containers.stream()
        .flatMap(one -> Stream.ofNullable(one.getLastState()).flatMap(FlatPods::ended))
        .max(BY_TIME)
        .or(() ->
            containers.stream()
                .flatMap(one -> Stream.ofNullable(one.getState()).flatMap(FlatPods::ended))
                .max(BY_TIME));
  }

  private static Stream<ContainerStateTerminated> ended(ContainerState state) {
    return Stream.ofNullable(state.getTerminated());
  }

  private static long memoryLimit(PodSpec spec) {
    long ofPod =
        spec.getResources() == null
            ? 0
            : FlatFields.whole(spec.getResources().getLimits(), "memory");
    return ofPod > 0 ? ofPod : memoryLimit(spec.getContainers());
  }
}
