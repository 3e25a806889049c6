package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.kubernetes.DebugPod;
import dev.tasuki.catalogue.kubernetes.DebugPod.Input;
import dev.tasuki.catalogue.kubernetes.DebugPod.Output;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.EphemeralContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts a container for debugging into a pod that runs. */
public record DebugHandler(KubernetesClients clients, PodWorks works)
    implements ObjectHandler<Input, Output> {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
  private static final Duration TO_START = Duration.ofMinutes(5);

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    PodWork.Image image = image(input);
    RunningContainer target =
        RunningContainer.find(
            clients,
            attempt.call(),
            contract().name(),
            input.namespace(),
            input.pod(),
            input.container());
    EphemeralContainer wanted = wanted(input, image, target, attempt);
    Map<String, Object> facts =
        Map.of(DebugPod.UID, target.uid(), DebugPod.IMAGE, image.reference());
    List<Text> effects =
        List.of(
            Text.of(
                "debug.adds",
                image.reference(),
                input.namespace() + "/" + input.pod(),
                target.container()),
            Containers.arguments(input.args()),
            Text.of("debug.stays"));
    if (there(target.pod(), wanted)) {
      // One that is there is this step's: its name is.
      return Prepared.inSteps(
          facts,
          () -> effects,
          () -> started(input, new Output(false, wanted.getName(), target.uid()), attempt));
    }
    OneObject pod =
        new OneObject(clients, attempt, ObjectPlace.of(Kind.POD, input.namespace(), input.pod()));
    Map<String, Object> patch = patch(target.pod(), wanted);
    return Prepared.awaited(
            facts,
            effects,
            () -> {
              var _ = pod.merge(target.pod(), patch, "ephemeralcontainers");
              return new Output(true, wanted.getName(), target.uid());
            },
            output -> started(input, output, attempt))
        .rehearsedBy(() -> pod.rehearseMerge(target.pod(), patch, "ephemeralcontainers"));
  }

  /** Waits until its program runs or has ended. */
  private Outcome<Output> started(Input input, Output output, Attempt attempt) {
    String name = output.container();
    Instant end = Instant.now().plus(TO_START);
    while (true) {
      Pod pod =
          clients
              .reading(attempt.call())
              .pods()
              .inNamespace(input.namespace())
              .withName(input.pod())
              .get();
      if (pod == null || !pod.getMetadata().getUid().equals(output.uid())) {
        throw notRunning(input, name, Text.of("debug.pod-gone"));
      }
      String why = Containers.whyNotStarted(pod, name) + Containers.whyEnded(pod, name);
      // The kubelet pulls again after one failure; only its back-off is final enough.
      if (!why.isEmpty() && !why.startsWith("ErrImagePull")) {
        throw notRunning(input, name, Text.literal(why));
      }
      if (Containers.runs(pod, name) || Containers.ended(pod, name).isPresent()) {
        return new Outcome<>(output, true);
      }
      if (Instant.now().isAfter(end)) {
        throw notRunning(input, name, Text.of("debug.late", TO_START.toMinutes()));
      }
      attempt.pause(BETWEEN_LOOKS);
    }
  }

  private static RunbookException notRunning(Input input, String container, Text why) {
    return new RunbookException(
        RunbookError.TARGET_INVALID,
        Text.of("debug.not-running", container, input.namespace() + "/" + input.pod(), why));
  }

  /**
   * A container cannot be taken out again, so it must not depend on the user of its image. As the
   * user of its target it may also read that one's files and processes.
   */
  private static SecurityContext security(RunningContainer target) {
    PodSpec spec = target.pod().getSpec();
    Stream<Long> own =
        spec.getContainers().stream()
            .filter(one -> one.getName().equals(target.container()))
            .flatMap(one -> Stream.ofNullable(one.getSecurityContext()))
            .flatMap(context -> Stream.ofNullable(context.getRunAsUser()));
    Stream<Long> ofPod =
        Stream.ofNullable(spec.getSecurityContext())
            .flatMap(context -> Stream.ofNullable(context.getRunAsUser()));
    SecurityContext security = Containers.restricted();
    security.setRunAsUser(
        Stream.concat(own, ofPod)
            .filter(user -> user > 0)
            .findFirst()
            .orElse(Containers.UNPRIVILEGED));
    return security;
  }

  private PodWork.Image image(Input input) {
    PodWork.Image image = works.image(input.image(), input.namespace());
    if (!image.debug()) {
      throw PodWorks.refused(Text.of("debug.not-allowed", input.image()));
    }
    return image;
  }

  private static EphemeralContainer wanted(
      Input input, PodWork.Image image, RunningContainer target, Attempt attempt) {
    return new EphemeralContainerBuilder()
        .withName(Containers.nameFor(attempt.call()))
        .withImage(image.reference())
        .withArgs(input.args())
        .withTargetContainerName(target.container())
        .withSecurityContext(security(target))
        .build();
  }

  /** Whether a lost attempt has added it. */
  private static boolean there(Pod pod, EphemeralContainer wanted) {
    Optional<EphemeralContainer> found =
        pod.getSpec().getEphemeralContainers().stream()
            .filter(one -> wanted.getName().equals(one.getName()))
            .findFirst();
    if (found.isPresent()
        && !(Objects.equals(found.get().getImage(), wanted.getImage())
            && Objects.equals(found.get().getArgs(), wanted.getArgs())
            && Objects.equals(
                found.get().getTargetContainerName(), wanted.getTargetContainerName()))) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT,
          Text.of("debug.name-taken", pod.getMetadata().getName(), wanted.getName()));
    }
    return found.isPresent();
  }

  /** A merge patch takes a list as a whole; the resource version keeps it to what was read. */
  private static Map<String, Object> patch(Pod pod, EphemeralContainer wanted) {
    List<Object> all = new ArrayList<>();
    pod.getSpec().getEphemeralContainers().forEach(one -> all.add(Json.tree(one)));
    all.add(Json.tree(wanted));
    return Map.of("spec", Map.of("ephemeralContainers", all));
  }
}
