package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.kubernetes.container.Containers;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** A container from its start to its end. After a restart, it is another instance. */
record ContainerInstance(String pod, String podUid, String container, int restarts) {
  static ContainerInstance of(Pod pod, String container) {
    return new ContainerInstance(
        pod.getMetadata().getName(),
        pod.getMetadata().getUid(),
        container,
        status(pod, container).map(ContainerStatus::getRestartCount).orElse(0));
  }

  boolean isIn(Pod found) {
    return podUid.equals(found.getMetadata().getUid());
  }

  /**
   * Says why this instance no longer runs. In a terminating pod it runs until the kubelet reports
   * otherwise, so its script must not count as lost yet.
   *
   * @param found the pod that has this name now
   */
  Optional<Text> whyGone(Optional<Pod> found) {
    if (found.filter(this::isIn).isEmpty()) {
      return Optional.of(Text.of("script-pod.deleted", pod));
    }
    Pod now = found.orElseThrow();
    if (!equals(of(now, container))) {
      return Optional.of(Text.of("script-pod.restarted", container, pod));
    }
    if (!PodFields.finished(now)
        && status(now, container)
            .map(ContainerStatus::getState)
            .map(ContainerState::getRunning)
            .isPresent()) {
      return Optional.empty();
    }
    String why = Containers.whyEnded(now, container);
    Text ended = Text.of("script-pod.ended", container, pod);
    return Optional.of(why.isEmpty() ? ended : Text.join(": ", ended, Text.literal(why)));
  }

  private static Optional<ContainerStatus> status(Pod pod, String container) {
    return Containers.statuses(pod).stream()
        .filter(one -> container.equals(one.getName()))
        .findFirst();
  }
}
