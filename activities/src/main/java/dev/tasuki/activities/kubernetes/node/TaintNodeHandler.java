package dev.tasuki.activities.kubernetes.node;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.node.TaintNode.Input;
import dev.tasuki.catalogue.kubernetes.node.TaintNode.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts a taint on a node, once, and marks it as this run's. */
public record TaintNodeHandler(KubernetesClients clients) implements ObjectHandler<Input, Output> {
  private static final String KUBERNETES_OWN = "node.kubernetes.io/";
  private static final String OUT_OF_SERVICE = KUBERNETES_OWN + "out-of-service";

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    refuseKubernetesOwn(input);
    OneObject node = new OneObject(clients, attempt, ObjectPlace.of(Kind.NODE, "", input.node()));
    GenericKubernetesResource read = node.getToChange(contract().name());
    Taints taints = new Taints(read);
    Taints.Taint taint = taint(input);
    String mark = RunMark.of(attempt.call().run());
    if (there(input, taints)) {
      String owner = taints.owner(taint);
      boolean ours = owner.equals(mark);
      return Prepared.nothing(
          Nodes.identity(read),
          List.of(Text.of("effect.changes-nothing", Text.of("taint.there", whose(owner)))),
          output(ours, ours ? "" : whose(owner).english(), read, read),
          ours);
    }
    refuseReady(input, read);
    Map<String, Object> patch = taints.with(taint, mark);
    return Prepared.change(
            Nodes.identity(read),
            List.of(effect(input, taint)),
            () -> output(true, "", read, node.merge(read, patch, "")))
        .rehearsedBy(() -> node.rehearseMerge(read, patch, ""));
  }

  private static Text effect(Input input, Taints.Taint taint) {
    Text pods =
        switch (taint.effect()) {
          case "NoExecute" -> Text.of("taint.execute");
          case "PreferNoSchedule" -> Text.of("taint.prefer");
          default -> Text.of("taint.schedule");
        };
    return Text.of(
        "taint.adding",
        taint.shown(),
        input.node(),
        OUT_OF_SERVICE.equals(taint.key()) ? Text.of("taint.detaches", pods) : pods);
  }

  static Text whose(String owner) {
    return owner.isEmpty() ? Text.of("taint.not-by-run") : Text.of("taint.by", owner);
  }

  private static boolean there(Input input, Taints taints) {
    Optional<String> value = taints.value(taint(input));
    if (value.isPresent() && !value.get().equals(input.value())) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT,
          Text.of("taint.other-value", input.node(), input.key(), value.get(), input.value()));
    }
    return value.isPresent();
  }

  private static void refuseKubernetesOwn(Input input) {
    if (input.key().startsWith(KUBERNETES_OWN) && !input.key().equals(OUT_OF_SERVICE)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("taint.reserved", input.key(), OUT_OF_SERVICE));
    }
  }

  private static void refuseReady(Input input, GenericKubernetesResource node) {
    if (input.key().equals(OUT_OF_SERVICE) && NodeFields.ready(node)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("taint.node-ready", input.node()));
    }
  }

  private static Taints.Taint taint(Input input) {
    return new Taints.Taint(input.key(), input.value(), input.effect());
  }

  private static Output output(
      boolean changed,
      String because,
      GenericKubernetesResource before,
      GenericKubernetesResource after) {
    return new Output(
        changed,
        FlatFields.text(because, FlatFields.TEXT),
        before.getMetadata().getUid(),
        before.getMetadata().getResourceVersion(),
        after.getMetadata().getResourceVersion());
  }
}
