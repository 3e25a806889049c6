package dev.tasuki.activities.kubernetes.pod;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.Conflicts;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.ReleasePods.Input;
import dev.tasuki.catalogue.kubernetes.ReleasePods.Output;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lets pods out of quarantine; their labels first, so that none is connected and yet unknown. */
public record ReleasePodsHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {
  private static final String RELEASED = "released";
  private static final int MOST = 500;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Quarantine quarantine =
        new Quarantine(clients, attempt, input.namespace(), input.incident(), input.pods());
    SortedMap<String, GenericKubernetesResource> there = quarantine.there(contract().name());
    List<GenericKubernetesResource> held =
        there.values().stream().filter(quarantine::holds).toList();
    return Prepared.inSteps(
            quarantine.facts(there),
            () -> effects(quarantine, held),
            () -> release(input, quarantine, there, attempt))
        .rehearsedBy(() -> held.forEach(pod -> rehearse(quarantine, pod)));
  }

  private static void rehearse(Quarantine quarantine, GenericKubernetesResource pod) {
    var _ =
        quarantine
            .pod(pod.getMetadata().getName())
            .rehearseMerge(pod, quarantine.releasing(pod), "");
  }

  private static List<Text> effects(Quarantine quarantine, List<GenericKubernetesResource> held) {
    return held.isEmpty()
        ? List.of(Text.of("effect.changes-nothing", Text.of("quarantine.none")))
        : held.stream().map(pod -> effect(quarantine, pod)).toList();
  }

  private static Text effect(Quarantine quarantine, GenericKubernetesResource pod) {
    return Text.of(
        "quarantine.released",
        pod.getMetadata().getName(),
        AnswerLimits.text(quarantine.labels(pod).toString()));
  }

  private Outcome<Output> release(
      Input input,
      Quarantine quarantine,
      SortedMap<String, GenericKubernetesResource> there,
      Attempt attempt) {
    List<String> released =
        new ArrayList<>(Tree.texts(attempt.call().hint().orElseGet(TreeMap::new), RELEASED));
    for (String name : there.keySet()) {
      if (quarantine.holds(there.get(name)) && !released.contains(name)) {
        released.add(name);
        attempt.progress(Map.of(RELEASED, released), Text.of("release.progress", name));
      }
      letOut(quarantine, name, attempt);
    }
    boolean left = left(input, attempt);
    boolean removed = !left && removed(quarantine);
    boolean changed = !released.isEmpty() || removed;
    return new Outcome<>(new Output(changed, released, !left), changed);
  }

  private static void letOut(Quarantine quarantine, String name, Attempt attempt) {
    var _ =
        Conflicts.readAgain(
            attempt,
            () ->
                quarantine
                    .pod(name)
                    .find()
                    .filter(quarantine::holds)
                    .map(pod -> quarantine.pod(name).merge(pod, quarantine.releasing(pod), "")));
  }

  private static boolean removed(Quarantine quarantine) {
    return quarantine
        .policy()
        .find()
        .filter(policy ->
            quarantine
                .policy()
                .deleteAnyVersion(policy.getMetadata().getUid(), "Background", Optional.empty()))
        .isPresent();
  }

  private boolean left(Input input, Attempt attempt) {
    return !Listing.all(
            clients.reading(attempt.call()).pods().inNamespace(input.namespace()),
            "",
            QuarantinePods.LABEL + "=" + input.incident(),
            MOST)
        .isEmpty();
  }
}
