package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.read.LogReads;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether one pod serves, and what keeps it from that. Ready is not enough: without a readiness
 * probe, a pod is Ready between any two crashes.
 */
final class PodHealth {
  private static final Duration SHORTEST_DOUBT = Duration.ofMinutes(1);
  private static final Duration LONGEST_DOUBT = Duration.ofMinutes(10);
  private static final int LOG_BYTES = 4_096;

  /**
   * Waiting reasons to ignore: either nothing is wrong yet, or the container's crash is more
   * informative.
   */
  private static final Set<String> PASSING =
      Set.of("PodInitializing", "ContainerCreating", "ErrImagePull", "CrashLoopBackOff");

  private PodHealth() {}

  /**
   * The last time that a container ended although it should not have.
   *
   * @param replaced the kubelet has moved it to the last state, so its log is the previous one
   */
  record Crash(ContainerStatus container, ContainerStateTerminated end, boolean replaced) {
    Instant at() {
      return FlatFields.moment(end.getFinishedAt());
    }

    /** How often the container has ended; the kubelet counts only when it starts it again. */
    long count() {
      boolean runs = container.getState() != null && container.getState().getRunning() != null;
      return FlatFields.number(container.getRestartCount()) + (runs ? 0 : 1);
    }

    /** How long the container had run; zero if it never started. */
    Duration ran() {
      Instant started = FlatFields.moment(end.getStartedAt());
      return started.isAfter(Instant.EPOCH) ? Duration.between(started, at()) : Duration.ZERO;
    }

    /** How long it has to run before a crash of the same kind is unlikely. */
    Duration doubt() {
      Duration twice = ran().multipliedBy(2);
      if (ran().compareTo(LONGEST_DOUBT) > 0 || twice.compareTo(SHORTEST_DOUBT) < 0) {
        return SHORTEST_DOUBT;
      }
      return twice.compareTo(LONGEST_DOUBT) > 0 ? LONGEST_DOUBT : twice;
    }
  }

  /** It is Ready, and has run for long enough since its last crash. */
  static boolean serves(Pod pod, Instant now) {
    return PodFields.ready(pod)
        && lastCrash(pod)
            .filter(crash -> runsSince(crash).plus(crash.doubt()).isAfter(now))
            .isEmpty();
  }

  private static Instant runsSince(Crash crash) {
    return Optional.ofNullable(crash.container().getState())
        .map(ContainerState::getRunning)
        .map(running -> FlatFields.moment(running.getStartedAt()))
        .filter(crash.at()::isBefore)
        .orElse(crash.at());
  }

  /** It has crashed, has ended, or has a container that the kubelet cannot start. */
  static boolean failed(Pod pod) {
    return PodFields.finished(pod) || lastCrash(pod).isPresent() || stuck(pod).isPresent();
  }

  static Optional<Crash> lastCrash(Pod pod) {
    return statuses(pod)
        .flatMap(status -> crash(status).stream())
        .max(Comparator.comparing(Crash::at));
  }

  private static Optional<Crash> crash(ContainerStatus status) {
    return ended(status.getState())
        .filter(end -> FlatFields.number(end.getExitCode()) != 0)
        .map(end -> new Crash(status, end, false))
        .or(() -> ended(status.getLastState()).map(end -> new Crash(status, end, true)));
  }

  /** Why the kubelet cannot start a container. */
  static Optional<ContainerStateWaiting> stuck(Pod pod) {
    return statuses(pod)
        .flatMap(status -> Stream.ofNullable(status.getState()))
        .flatMap(state -> Stream.ofNullable(state.getWaiting()))
        .filter(waiting -> waiting.getReason() != null && !PASSING.contains(waiting.getReason()))
        .findFirst();
  }

  /** When its last container ended; when it was created, if none has. */
  static Instant endedAt(Pod pod) {
    return statuses(pod)
        .flatMap(status -> ended(status.getState()).stream())
        .map(end -> FlatFields.moment(end.getFinishedAt()))
        .filter(Instant.EPOCH::isBefore)
        .max(Comparator.naturalOrder())
        .orElse(created(pod));
  }

  static Instant created(Pod pod) {
    return FlatFields.moment(pod.getMetadata().getCreationTimestamp());
  }

  static boolean runs(Pod pod, String container) {
    return statuses(pod)
        .filter(status -> container.equals(status.getName()))
        .anyMatch(status -> status.getState() != null && status.getState().getRunning() != null);
  }

  /** What is wrong with it, such as {@code api-7d9 exits with 1: FATAL …}. */
  static Text problem(KubernetesClient client, Pod pod) {
    String name = pod.getMetadata().getName();
    if (PodFields.finished(pod)) {
      String why =
          Objects.requireNonNullElse(pod.getStatus().getReason(), pod.getStatus().getPhase());
      return quoting(Text.of("health.ended", name, said(why)), pod.getStatus().getMessage());
    }
    return stuck(pod)
        .map(waiting ->
            quoting(Text.of("health.stuck", name, said(waiting.getReason())), waiting.getMessage()))
        .or(() -> lastCrash(pod).map(crash -> crashed(client, pod, crash)))
        .or(() -> unscheduled(pod))
        .orElseGet(() -> Text.of("health.not-ready", name));
  }

  private static Optional<Text> unscheduled(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(one -> "PodScheduled".equals(one.getType()) && "False".equals(one.getStatus()))
        .findFirst()
        .map(one ->
            quoting(Text.of("health.unscheduled", pod.getMetadata().getName()), one.getMessage()));
  }

  private static Text crashed(KubernetesClient client, Pod pod, Crash crash) {
    String name =
        pod.getMetadata().getName()
            + (statuses(pod).count() > 1 ? " (" + crash.container().getName() + ")" : "");
    if ("OOMKilled".equals(crash.end().getReason())) {
      return Text.of("health.out-of-memory", name);
    }
    Text exits = Text.of("health.exits", name, FlatFields.number(crash.end().getExitCode()));
    if (!said(crash.end().getMessage()).isEmpty()) {
      return quoting(exits, crash.end().getMessage());
    }
    try {
      return quoting(exits, lastLine(client, pod, crash));
    } catch (KubernetesClientException e) {
      return Text.of("health.no-log", exits);
    }
  }

  private static String lastLine(KubernetesClient client, Pod pod, Crash crash) {
    String path =
        "/api/v1/namespaces/%s/pods/%s/log?container=%s&previous=%s&tailLines=20"
            .formatted(
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                crash.container().getName(),
                crash.replaced());
    return Masks.overLog(LogReads.end(client, path, LOG_BYTES).text())
        .lines()
        // The kubelet answers this, with 200, for a container that it has removed.
        .filter(line -> !line.isBlank() && !line.startsWith("unable to retrieve container logs"))
        .reduce((_, later) -> later)
        .orElse("");
  }

  /** The text, followed by what Kubernetes or a program said, if it said anything. */
  static Text quoting(Text text, @Nullable String words) {
    String said = said(words);
    return said.isEmpty() ? text : Text.join(": ", text, said).oneLine();
  }

  private static String said(@Nullable String words) {
    return AnswerLimits.text(Masks.over(Objects.requireNonNullElse(words, "").strip()));
  }

  private static Stream<ContainerStatus> statuses(Pod pod) {
    return Stream.concat(
        pod.getStatus().getInitContainerStatuses().stream(),
        pod.getStatus().getContainerStatuses().stream());
  }

  private static Optional<ContainerStateTerminated> ended(@Nullable ContainerState state) {
    return Optional.ofNullable(state).map(ContainerState::getTerminated);
  }
}
