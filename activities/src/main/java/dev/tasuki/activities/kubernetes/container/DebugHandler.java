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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Puts a container for debugging into a pod that runs. */
public record DebugHandler(KubernetesClients clients, PodWorks works)
    implements ObjectHandler<Input, Output> {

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
      return Prepared.nothing(
          facts, effects, new Output(false, wanted.getName(), target.uid()), true);
    }
    OneObject pod =
        new OneObject(clients, attempt, ObjectPlace.of(Kind.POD, input.namespace(), input.pod()));
    Map<String, Object> patch = patch(target.pod(), wanted);
    return Prepared.change(
            facts,
            effects,
            () -> {
              var _ = pod.merge(target.pod(), patch, "ephemeralcontainers");
              return new Output(true, wanted.getName(), target.uid());
            })
        .rehearsedBy(() -> pod.rehearseMerge(target.pod(), patch, "ephemeralcontainers"));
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
        .withSecurityContext(Containers.restricted())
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
