package dev.tasuki.activities.kubernetes.pod;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.Conflicts;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.QuarantinePods.Held;
import dev.tasuki.catalogue.kubernetes.QuarantinePods.Input;
import dev.tasuki.catalogue.kubernetes.QuarantinePods.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Puts pods into quarantine: the policy first, so that none is without labels and yet connected.
 */
public record QuarantinePodsHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Quarantine quarantine =
        new Quarantine(clients, attempt, input.namespace(), input.incident(), input.pods());
    SortedMap<String, GenericKubernetesResource> there = quarantine.there(contract().name());
    there.values().forEach(quarantine::refuse);
    refuseNone(input, attempt, there);
    return Prepared.inSteps(
            quarantine.facts(there),
            () -> effects(input, quarantine, there, attempt),
            () -> cutOff(quarantine, there, attempt))
        .rehearsedBy(() -> rehearse(quarantine, there));
  }

  private static void rehearse(
      Quarantine quarantine, SortedMap<String, GenericKubernetesResource> there) {
    var _ = quarantine.policy().rehearseApply(quarantine.manifest(), false);
    there.forEach((name, pod) -> {
      if (!quarantine.holds(pod)) {
        var _ = quarantine.pod(name).rehearseMerge(pod, quarantine.putting(pod, ""), "");
      }
    });
  }

  private List<Text> effects(
      Input input,
      Quarantine quarantine,
      SortedMap<String, GenericKubernetesResource> there,
      Attempt attempt) {
    List<Text> effects =
        new ArrayList<>(
            OpenPolicies.warnings(
                clients.reading(attempt.call()),
                input.namespace(),
                quarantine.policyName(),
                Map.of(QuarantinePods.LABEL, input.incident())));
    effects.add(Text.of("quarantine.policy", quarantine.policyName()));
    there.forEach((name, pod) -> effects.add(effect(name, pod, quarantine)));
    quarantine.names().stream()
        .filter(name -> !there.containsKey(name))
        .forEach(name -> effects.add(Text.of("quarantine.absent", name)));
    return effects;
  }

  private static Outcome<Output> cutOff(
      Quarantine quarantine, SortedMap<String, GenericKubernetesResource> there, Attempt attempt) {
    boolean changed = quarantine.policy().find().isEmpty();
    if (changed) {
      var _ = quarantine.policy().apply(quarantine.manifest(), false);
    }
    String mark = RunMark.of(attempt.call().run());
    List<Held> held = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    for (String name : quarantine.names()) {
      Optional<GenericKubernetesResource> read = Optional.ofNullable(there.get(name));
      if (read.isEmpty()) {
        gone.add(name);
        continue;
      }
      held.add(new Held(name, read.get().getMetadata().getUid(), quarantine.labels(read.get())));
      boolean now = put(quarantine, name, read.get().getMetadata().getUid(), attempt);
      changed |=
          now || Metadata.annotation(read.get(), QuarantinePods.OWNER_ANNOTATION).equals(mark);
      attempt.progress(Map.of(), Text.of("quarantine.progress", held.size(), there.size()));
    }
    return new Outcome<>(new Output(changed, quarantine.policyName(), held, gone), changed);
  }

  /** False if it is in quarantine already, or gone. */
  private static boolean put(Quarantine quarantine, String name, String uid, Attempt attempt) {
    String mark = RunMark.of(attempt.call().run());
    return Conflicts.readAgain(
        attempt,
        () -> {
          Optional<GenericKubernetesResource> pod = quarantine.pod(name).find();
          if (pod.isEmpty()) {
            return false;
          }
          if (!pod.get().getMetadata().getUid().equals(uid)) {
            throw new RunbookException(
                RunbookError.TARGET_CONFLICT, Text.of("quarantine.replaced", name));
          }
          if (quarantine.holds(pod.get())) {
            return false;
          }
          var _ = quarantine.pod(name).merge(pod.get(), quarantine.putting(pod.get(), mark), "");
          return true;
        });
  }

  private static void refuseNone(
      Input input, Attempt attempt, SortedMap<String, GenericKubernetesResource> there) {
    if (there.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_FOUND,
          Text.of(
              "quarantine.no-pods",
              attempt.call().target().name(),
              input.pods(),
              input.namespace()));
    }
  }

  private static Text effect(String name, GenericKubernetesResource pod, Quarantine quarantine) {
    if (quarantine.holds(pod)) {
      return Text.of("quarantine.already", name);
    }
    String owner = Metadata.ownerOf(pod.getMetadata());
    String labels = AnswerLimits.text(quarantine.labels(pod).toString());
    Text loses =
        owner.isEmpty()
            ? Text.of("quarantine.labels", name, labels)
            : Text.of("quarantine.another", name, labels, AnswerLimits.text(owner));
    return Tree.yes(pod, "spec", "hostNetwork") ? Text.of("quarantine.host-network", loses) : loses;
  }
}
