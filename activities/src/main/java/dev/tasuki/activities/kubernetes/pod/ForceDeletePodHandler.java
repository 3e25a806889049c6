package dev.tasuki.activities.kubernetes.pod;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.ForceDeletePod;
import dev.tasuki.catalogue.kubernetes.ForceDeletePod.Input;
import dev.tasuki.catalogue.kubernetes.ForceDeletePod.Output;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Forgets a pod whose node is gone for good. */
public record ForceDeletePodHandler(KubernetesClients clients)
    implements PreparingHandler<Input, Output> {
  private static final String NODE = "node";

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    OneObject place = place(input, attempt);
    Optional<GenericKubernetesResource> pod =
        ofThatUid(input, place.findToChange(contract().name()));
    if (pod.isEmpty()) {
      // Nothing is left to compare; whether this step did it, a lost attempt has noted.
      Optional<SortedMap<String, Object>> noted = Resumed.noted(attempt.call(), input.uid());
      String node = noted.map(hint -> Tree.text(hint, NODE)).orElse("");
      return Prepared.nothing(
              approvalFacts(input, Optional.empty()),
              List.of(Text.of("effect.changes-nothing", Text.of("pod.other", input.uid()))),
              new Output(noted.isPresent(), node, List.of()),
              noted.isPresent())
          .afterLoss(Resumed.approved(attempt.call()));
    }
    String node = node(pod.get());
    Optional<GenericKubernetesResource> machine = machine(node, attempt);
    refuseWhereItMayRun(input, node, machine);
    List<Text> effects = new ArrayList<>();
    effects.add(Text.of("pod.forgets", input.namespace() + "/" + input.pod()));
    effects.add(machine.isPresent() ? Text.of("pod.quiet", node) : Text.of("pod.nodeless", node));
    if (!finalizers(pod.get()).isEmpty()) {
      effects.add(
          Text.of(
              "pod.has-finalizers", String.join(", ", AnswerLimits.some(finalizers(pod.get())))));
    }
    return Prepared.inSteps(
        approvalFacts(input, machine), () -> effects, () -> forget(input, place, node, attempt));
  }

  private static Outcome<Output> forget(
      Input input, OneObject place, String node, Attempt attempt) {
    attempt.progress(
        Map.of("uid", input.uid(), NODE, node),
        Text.of("progress.pod.forgets", input.namespace() + "/" + input.pod()));
    boolean changed = place.deleteAnyVersion(input.uid(), "Background", Optional.of(0L));
    List<String> finalizers =
        ofThatUid(input, place.find())
            .map(left -> AnswerLimits.some(finalizers(left)))
            .orElseGet(List::of);
    return new Outcome<>(new Output(changed, node, finalizers), changed);
  }

  private static void refuseWhereItMayRun(
      Input input, String node, Optional<GenericKubernetesResource> machine) {
    if (machine.filter(NodeFields::ready).isPresent()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("pod.may-run", input.namespace(), input.pod(), node));
    }
  }

  private static SortedMap<String, Object> approvalFacts(
      Input input, Optional<GenericKubernetesResource> machine) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(ForceDeletePod.UID, input.uid());
    facts.put(CordonNode.NODE_UID, machine.map(node -> node.getMetadata().getUid()).orElse(""));
    return facts;
  }

  private OneObject place(Input input, Attempt attempt) {
    return new OneObject(
        clients, attempt, ObjectPlace.of(Kind.POD, input.namespace(), input.pod()));
  }

  private static Optional<GenericKubernetesResource> ofThatUid(
      Input input, Optional<GenericKubernetesResource> pod) {
    return pod.filter(found -> found.getMetadata().getUid().equals(input.uid()));
  }

  /** Empty for a pod that is bound to none. */
  private static String node(GenericKubernetesResource pod) {
    return Tree.text(pod, "spec", "nodeName");
  }

  private Optional<GenericKubernetesResource> machine(String node, Attempt attempt) {
    return node.isEmpty()
        ? Optional.empty()
        : new OneObject(clients, attempt, ObjectPlace.of(Kind.NODE, "", node)).find();
  }

  private static List<String> finalizers(GenericKubernetesResource pod) {
    List<String> finalizers = pod.getMetadata().getFinalizers();
    return finalizers == null ? List.of() : finalizers;
  }
}
