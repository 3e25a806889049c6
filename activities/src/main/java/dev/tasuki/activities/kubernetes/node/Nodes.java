package dev.tasuki.activities.kubernetes.node;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds nodes. */
public final class Nodes {
  private final KubernetesClients clients;

  public Nodes(KubernetesClients clients) {
    this.clients = clients;
  }

  /** The node of that name in the call's cluster. */
  public Optional<Node> find(ActionCall call, String name) {
    return Optional.ofNullable(clients.reading(call).nodes().withName(name).get());
  }

  /**
   * The node of that name in the call's cluster.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND}
   */
  public Node get(ActionCall call, String name) {
    return find(call, name).orElseThrow(() -> notFound(call, name));
  }

  private static RunbookException notFound(ActionCall call, String name) {
    return new RunbookException(
        RunbookError.TARGET_NOT_FOUND, Text.of("node.not-found", call.target().name(), name));
  }

  /**
   * The node of that name in the call's cluster, to be changed or to be shown before a change.
   *
   * @throws RunbookException {@code TARGET_UNTOUCHABLE} where it is guarded
   */
  Optional<Node> findToChange(ActionCall call, String action, String name) {
    Optional<Node> found = find(call, name);
    ProtectedObjects.check(clients, call, action, ObjectPlace.of(Kind.NODE, "", name), found);
    return found;
  }

  /**
   * The node of that name in the call's cluster, to be changed or to be shown before a change.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND}, and {@code TARGET_UNTOUCHABLE} where it is
   *     guarded
   */
  public Node getToChange(ActionCall call, String action, String name) {
    return findToChange(call, action, name).orElseThrow(() -> notFound(call, name));
  }

  /** The approval fact of every action on a node. */
  public static SortedMap<String, Object> identity(HasMetadata node) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(CordonNode.NODE_UID, node.getMetadata().getUid());
    return facts;
  }
}
