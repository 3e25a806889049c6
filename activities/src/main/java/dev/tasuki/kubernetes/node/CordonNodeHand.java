package dev.tasuki.kubernetes.node;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.kubernetes.CordonNode.Input;
import dev.tasuki.catalogue.kubernetes.CordonNode.Output;
import dev.tasuki.kubernetes.access.KubernetesClients;
import dev.tasuki.kubernetes.object.ObjectHand;
import dev.tasuki.kubernetes.object.RunMark;
import dev.tasuki.kubernetes.view.NodeFields;
import dev.tasuki.message.Text;
import io.fabric8.kubernetes.api.model.Node;
import java.util.List;

/** Cordons a node, once, and marks it as this run's. */
public record CordonNodeHand(KubernetesClients clients) implements ObjectHand<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Node node = new Nodes(clients).getToChange(attempt.call(), contract().name(), input.node());
    String uid = node.getMetadata().getUid();
    String mark = RunMark.of(attempt.call().run());
    if (NodeFields.unschedulable(node)) {
      String owner = NodeFields.cordonedBy(node);
      boolean ours = owner.equals(mark);
      return Prepared.nothing(
          Nodes.identity(node),
          List.of(Text.of("cordon.already", input.node())),
          new Output(ours, uid, owner),
          ours);
    }
    return Prepared.change(
        Nodes.identity(node),
        List.of(Text.of("cordon", input.node())),
        () -> {
          new NodePatch(clients).send(node, true, mark, attempt);
          return new Output(true, uid, mark);
        });
  }
}
