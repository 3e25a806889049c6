package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.catalogue.kubernetes.DebugPod;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The ephemeral container of one step. It is named after the step, so it is added only once. */
record AddedContainer(
    KubernetesClients clients, Attempt attempt, Pod pod, EphemeralContainer wanted) {
  private static final Duration BETWEEN_POLLS = Duration.ofSeconds(1);

  /** Adds it, unless a lost attempt has. {@code result} is told whether this attempt did. */
  <O> Prepared<O> prepare(List<Text> effects, Function<Boolean, O> result) {
    Map<String, Object> facts =
        Map.of(DebugPod.UID, pod.getMetadata().getUid(), DebugPod.IMAGE, wanted.getImage());
    if (isThere()) {
      return Prepared.inSteps(facts, () -> effects, () -> new Outcome<>(result.apply(false), true));
    }
    OneObject object =
        new OneObject(
            clients,
            attempt,
            ObjectPlace.of(
                Kind.POD, pod.getMetadata().getNamespace(), pod.getMetadata().getName()));
    return Prepared.awaited(
            facts,
            effects,
            () -> object.merge(pod, patch(), "ephemeralcontainers"),
            _ -> new Outcome<>(result.apply(true), true))
        .rehearsedBy(() -> object.rehearseMerge(pod, patch(), "ephemeralcontainers"));
  }

  /** Waits until its program runs or has ended. */
  void awaitStart(Duration within) {
    var _ =
        await(
            within,
            now -> Containers.runs(now, wanted.getName()),
            Text.of("debug.late", within.toMinutes()));
  }

  ContainerStateTerminated awaitEnd(Duration within) {
    return Containers.ended(
            await(within, _ -> false, Text.of("connect.late", within.toMinutes())),
            wanted.getName())
        .orElseThrow();
  }

  private Pod await(Duration within, Predicate<Pod> enough, Text late) {
    String name = wanted.getName();
    Instant end = Instant.now().plus(within);
    while (true) {
      Pod now =
          RunningContainer.pod(
                  clients,
                  attempt.call(),
                  pod.getMetadata().getNamespace(),
                  pod.getMetadata().getName())
              .filter(found -> found.getMetadata().getUid().equals(pod.getMetadata().getUid()))
              .orElseThrow(() -> failure(Text.of("debug.pod-gone")));
      String why = Containers.whyNotStarted(now, name) + Containers.whyEnded(now, name);
      // The kubelet pulls again after one failure; only its back-off is final enough.
      if (!why.isEmpty() && !why.startsWith("ErrImagePull")) {
        throw failure(Text.literal(why));
      }
      if (enough.test(now) || Containers.ended(now, name).isPresent()) {
        return now;
      }
      if (Instant.now().isAfter(end)) {
        throw failure(late);
      }
      attempt.pause(BETWEEN_POLLS);
    }
  }

  RunbookException failure(Text why) {
    return new RunbookException(
        RunbookError.TARGET_INVALID,
        Text.of(
            "debug.not-running",
            wanted.getName(),
            pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName(),
            why));
  }

  /** Whether a lost attempt has added it. */
  private boolean isThere() {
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
  private Map<String, Object> patch() {
    List<Object> all = new ArrayList<>();
    pod.getSpec().getEphemeralContainers().forEach(one -> all.add(Json.tree(one)));
    all.add(Json.tree(wanted));
    return Map.of("spec", Map.of("ephemeralContainers", all));
  }
}
