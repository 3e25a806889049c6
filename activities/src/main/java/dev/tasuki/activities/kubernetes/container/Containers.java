package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.kubernetes.access.KubernetesFailures;
import dev.tasuki.activities.kubernetes.read.LogReads;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.Written;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Security settings and status of the containers that Tasuki creates. */
public final class Containers {
  private static final int TAIL_LINES = 20_000;

  /** The UID of {@code nobody}, for images that declare no non-root user. */
  public static final long UNPRIVILEGED = 65_534;

  private Containers() {}

  /** As the restricted Pod Security Standard wants it. */
  static PodSecurityContext restrictedPod() {
    return new PodSecurityContextBuilder()
        .withRunAsNonRoot(true)
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .build();
  }

  /** As the restricted Pod Security Standard wants it, also in a pod that does not. */
  public static SecurityContext restricted() {
    return new SecurityContextBuilder()
        .withAllowPrivilegeEscalation(false)
        .withPrivileged(false)
        .withRunAsNonRoot(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .build();
  }

  public static ResourceRequirements resources(long cpuMillis, long memoryMib) {
    Quantity memory = new Quantity(memoryMib + "Mi");
    return new ResourceRequirementsBuilder()
        .withRequests(Map.of("cpu", new Quantity(cpuMillis + "m"), "memory", memory))
        .withLimits(Map.of("memory", memory))
        .build();
  }

  /** In one line, what the pod does or waits for. */
  public static Text state(Pod pod) {
    String phase = pod.getStatus() == null ? "" : FlatFields.text(pod.getStatus().getPhase(), 60);
    return statuses(pod).stream()
        .map(ContainerStatus::getState)
        .filter(state -> state != null && state.getWaiting() != null)
        .map(ContainerState::getWaiting)
        .map(waiting ->
            Text.of(
                "pod.waiting",
                phase,
                FlatFields.text(waiting.getReason(), 60)
                    + " "
                    + FlatFields.text(FlatFields.message(waiting.getMessage()), 200)))
        .findFirst()
        .orElse(Text.literal(phase));
  }

  public static boolean runs(Pod pod, String container) {
    return pod.getMetadata().getDeletionTimestamp() == null
        && statuses(pod).stream()
            .filter(status -> container.equals(status.getName()))
            .anyMatch(
                status -> status.getState() != null && status.getState().getRunning() != null);
  }

  static Optional<ContainerStateTerminated> ended(Pod pod, String container) {
    return statuses(pod).stream()
        .filter(status -> container.equals(status.getName()))
        .map(ContainerStatus::getState)
        .filter(state -> state != null && state.getTerminated() != null)
        .map(ContainerState::getTerminated)
        .findFirst();
  }

  /** Its exit code; -1 if there is none. */
  public static long exitCode(Pod pod, String container) {
    return ended(pod, container)
        .map(ContainerStateTerminated::getExitCode)
        .map(Integer::longValue)
        .orElse(-1L);
  }

  /**
   * What the kubelet says beyond an exit code, such as a missing program or a memory kill; empty if
   * the program ended by itself.
   */
  public static String whyEnded(Pod pod, String container) {
    if (pod.getStatus() != null && pod.getStatus().getReason() != null) {
      return quoted(pod.getStatus().getReason(), pod.getStatus().getMessage());
    }
    return ended(pod, container)
        .filter(end -> end.getReason() != null)
        .filter(end -> !Set.of("Error", "Completed").contains(end.getReason()))
        .map(end -> quoted(end.getReason(), end.getMessage()))
        .orElse("");
  }

  /** Why the kubelet or the scheduler cannot start this container; empty if nothing is wrong. */
  public static String whyNotStarted(Pod pod, String container) {
    if (pod.getStatus() == null) {
      return "";
    }
    Stream<String> waits =
        statuses(pod).stream()
            .filter(status -> container.equals(status.getName()) && status.getState() != null)
            .flatMap(status -> Stream.ofNullable(status.getState().getWaiting()))
            .filter(waiting -> waiting.getMessage() != null)
            .map(waiting -> quoted(waiting.getReason(), waiting.getMessage()));
    Stream<String> unscheduled =
        pod.getStatus().getConditions().stream()
            .filter(one -> "PodScheduled".equals(one.getType()) && "False".equals(one.getStatus()))
            .map(one -> quoted(one.getReason(), one.getMessage()));
    return Stream.concat(waits, unscheduled).findFirst().orElse("");
  }

  /** Whether {@link #whyNotStarted} says that the image has no numeric user other than root. */
  public static boolean refusedAsRoot(String why) {
    return why.startsWith("CreateContainerConfigError") && why.contains("runAsNonRoot");
  }

  private static String quoted(@Nullable String reason, @Nullable String message) {
    String words = FlatFields.text(reason, 60) + (message == null ? "" : ": " + message);
    return FlatFields.message(words);
  }

  public static List<ContainerStatus> statuses(Pod pod) {
    return pod.getStatus() == null
        ? List.of()
        : Stream.of(
                pod.getStatus().getContainerStatuses(),
                pod.getStatus().getEphemeralContainerStatuses(),
                pod.getStatus().getInitContainerStatuses())
            .flatMap(List::stream)
            .toList();
  }

  /**
   * What the container wrote. That it cannot be read is an answer: it has run, whatever became of
   * its words.
   *
   * @param mostBytes at most {@link PodWorks#MOST_BYTES}
   */
  static Written log(
      KubernetesClient client, PodWorks works, Pod pod, String container, int mostBytes) {
    return log(
        client,
        works,
        pod,
        container,
        new LogPart("tailLines=" + TAIL_LINES, mostBytes, PodWorks.TAIL_BYTES));
  }

  /**
   * Which part of a log.
   *
   * @param query parameters of the request, beside the container and the limit
   * @param mostBytes at most {@link PodWorks#MOST_BYTES} are read
   * @param tailBytes of which so many are kept in an answer
   */
  record LogPart(String query, int mostBytes, int tailBytes) {}

  /** Likewise a part of it. */
  static Written log(
      KubernetesClient client, PodWorks works, Pod pod, String container, LogPart part) {
    try {
      LogReads.End end =
          LogReads.end(
              client,
              "/api/v1/namespaces/%s/pods/%s/log?container=%s&%s"
                  .formatted(
                      pod.getMetadata().getNamespace(),
                      pod.getMetadata().getName(),
                      container,
                      part.query()),
              part.mostBytes());
      return works.kept(end.text(), end.cut(), part.tailBytes());
    } catch (KubernetesClientException e) {
      return PodWorks.missing(
          e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
              ? "the pod is gone"
              : KubernetesFailures.text(e));
    }
  }

  static Text arguments(List<String> args) {
    return args.isEmpty()
        ? Text.of("job.plain")
        : Text.of("job.arguments", args).cut(FlatFields.TEXT);
  }

  /**
   * The name of what a step makes. Of a preview after a reset the token is only the beginning of
   * all tokens.
   */
  static String nameFor(ActionCall call) {
    return call.token().endsWith("-") ? call.token() + "0" : call.token();
  }

  /** The pod of a Job, without its containers. */
  public static PodSpecBuilder podOfJob(boolean token) {
    return new PodSpecBuilder()
        .withRestartPolicy("Never")
        .withAutomountServiceAccountToken(token)
        .withEnableServiceLinks(false)
        .withSecurityContext(restrictedPod());
  }
}
