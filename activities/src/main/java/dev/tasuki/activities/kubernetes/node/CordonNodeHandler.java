package dev.tasuki.activities.kubernetes.node;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Input;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Output;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Node;
import java.util.List;

/** Cordons a node, once, and marks it as this run's. */
public record CordonNodeHandler(KubernetesClients clients) implements ObjectHandler<Input, Output> {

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
        List.of(Text.of("cordon.no-new-pods", input.node())),
        () -> {
          new NodePatch(clients).send(node, true, mark, attempt);
          return new Output(true, uid, mark);
        });
  }
}
