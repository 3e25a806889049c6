package dev.tasuki.activities.kubernetes.node;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.node.UntaintNode.Input;
import dev.tasuki.catalogue.kubernetes.node.UntaintNode.Output;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Takes back this run's own taint. */
public record UntaintNodeHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    OneObject node = new OneObject(clients, attempt, ObjectPlace.of(Kind.NODE, "", input.node()));
    Optional<GenericKubernetesResource> read = node.findToChange(contract().name());
    Text because = reasonToLeave(input, read, attempt);
    if (read.isEmpty() || !because.isEmpty()) {
      return Prepared.nothing(
          facts(read),
          List.of(Text.of("node.left", input.node(), because)),
          output(attempt.sentBefore() ? "" : because.english(), read, read),
          attempt.sentBefore());
    }
    Map<String, Object> patch = new Taints(read.get()).without(taint(input));
    return Prepared.change(
            facts(read),
            List.of(Text.of("taint.removing", input.node(), taint(input).shown())),
            () -> {
              attempt.sending();
              return output("", read, Optional.of(node.merge(read.get(), patch, "")));
            })
        .rehearsedBy(() -> node.rehearseMerge(read.get(), patch, ""));
  }

  /**
   * Builds the result.
   *
   * @param because why the taint was not removed; empty if it was
   */
  private static Output output(
      String because,
      Optional<GenericKubernetesResource> before,
      Optional<GenericKubernetesResource> after) {
    return new Output(
        because.isEmpty(),
        FlatFields.text(because, FlatFields.TEXT),
        before.map(node -> node.getMetadata().getUid()).orElse(""),
        before.map(node -> node.getMetadata().getResourceVersion()).orElse(""),
        after.map(node -> node.getMetadata().getResourceVersion()).orElse(""));
  }

  /** Why there is nothing of this run to take back; empty if there is. */
  private static Text reasonToLeave(
      Input input, Optional<GenericKubernetesResource> node, Attempt attempt) {
    if (node.isEmpty()) {
      return Text.of("node.gone");
    }
    Taints taints = new Taints(node.get());
    if (!taints.value(taint(input)).equals(Optional.of(input.value()))) {
      return Text.of("taint.absent");
    }
    String owner = taints.owner(taint(input));
    return owner.equals(RunMark.of(attempt.call().run()))
        ? Text.EMPTY
        : TaintNodeHandler.whose(owner);
  }

  /** A node that is gone has no UID. */
  private static SortedMap<String, Object> facts(Optional<GenericKubernetesResource> node) {
    return node.map(Nodes::identity).orElseGet(TreeMap::new);
  }

  private static Taints.Taint taint(Input input) {
    return new Taints.Taint(input.key(), input.value(), input.effect());
  }
}
