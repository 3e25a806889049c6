package dev.tasuki.activities.kubernetes.node;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.catalogue.kubernetes.node.UncordonNode.Input;
import dev.tasuki.catalogue.kubernetes.node.UncordonNode.Output;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Takes back this run's own cordon. */
public record UncordonNodeHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Optional<Node> node =
        new Nodes(clients).findToChange(attempt.call(), contract().name(), input.node());
    Text because = reasonToLeave(node, attempt);
    if (node.isEmpty() || !because.isEmpty()) {
      return Prepared.nothing(
          facts(node),
          List.of(Text.of("node.left", input.node(), because)),
          new Output(attempt.sentBefore(), attempt.sentBefore() ? "" : because.english()),
          attempt.sentBefore());
    }
    return Prepared.change(
        facts(node),
        List.of(Text.of("cordon.takes-pods-again", input.node())),
        () -> {
          attempt.sending();
          new NodePatch(clients).send(node.get(), false, null, attempt);
          return new Output(true, "");
        });
  }

  /** A node that is gone has no UID. */
  private static SortedMap<String, Object> facts(Optional<Node> node) {
    return node.map(Nodes::identity).orElseGet(TreeMap::new);
  }

  /** Why there is nothing of this run to take back; empty if there is. */
  private static Text reasonToLeave(Optional<Node> node, Attempt attempt) {
    if (node.isEmpty()) {
      return Text.of("node.gone");
    }
    if (!NodeFields.unschedulable(node.get())) {
      return Text.of("cordon.absent");
    }
    String owner = NodeFields.cordonedBy(node.get());
    if (owner.equals(RunMark.of(attempt.call().run()))) {
      return Text.EMPTY;
    }
    return owner.isEmpty() ? Text.of("cordon.not-by-run") : Text.of("cordon.by", owner);
  }
}
