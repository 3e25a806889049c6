package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.catalogue.kubernetes.DebugPod.Input;
import dev.tasuki.catalogue.kubernetes.DebugPod.Output;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.EphemeralContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Puts a container for debugging into a pod that runs. */
public record DebugHandler(KubernetesClients clients, PodWorks works)
    implements ObjectHandler<Input, Output> {
  private static final Duration TO_START = Duration.ofMinutes(5);

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    PodWork.Image image = works.debugImage(input.image(), input.namespace());
    RunningContainer target =
        RunningContainer.find(
            clients,
            attempt.call(),
            contract().name(),
            input.namespace(),
            input.pod(),
            input.container());
    EphemeralContainer wanted = wanted(input, image, target, attempt);
    List<Text> effects =
        List.of(
            Text.of(
                "debug.adds",
                image.reference(),
                input.namespace() + "/" + input.pod(),
                target.container()),
            Containers.arguments(input.args()),
            Text.of("debug.stays"));
    AddedContainer added = new AddedContainer(clients, attempt, target.pod(), wanted);
    return added.prepare(
        effects,
        now -> {
          added.awaitStart(TO_START);
          return new Output(now, wanted.getName(), target.uid());
        });
  }

  /**
   * A debug container cannot be removed, so it must not depend on its image's user. Running as the
   * target's user also lets it read the target's files and processes.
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
}
