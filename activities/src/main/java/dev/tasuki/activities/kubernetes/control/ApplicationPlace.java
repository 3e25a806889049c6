package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch.Found;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Where the Application is that a step names. A run reaches those in its target, and of the
 * management cluster only those that deploy to its target.
 *
 * @param cluster the one that holds it
 * @param isMeant tells whether a later read still gives an Application that the run may reach
 * @param ifMissing what to tell users if there is none
 */
public record ApplicationPlace(
    String cluster, String namespace, String name, Predicate<ObjectNode> isMeant, Text ifMissing) {
  /**
   * The place of an Application of the call's target.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND} if it deploys elsewhere, and {@code
   *     TARGET_INVALID} if each cluster has one
   */
  public static ApplicationPlace of(
      KubernetesClients clients, ActionCall call, String namespace, String name) {
    return place(clients, call.target().name(), namespace, name, _ -> false);
  }

  /** The same, or that of an Application above one of the target's. */
  public static ApplicationPlace alsoOfParents(
      KubernetesClients clients, ActionCall call, String namespace, String name) {
    return of(clients, call.target().name(), namespace, name, new ControllerSearch(clients, call));
  }

  static ApplicationPlace of(
      KubernetesClients clients,
      String target,
      String namespace,
      String name,
      ControllerSearch parents) {
    return place(
        clients,
        target,
        namespace,
        name,
        found -> parents.isParent(Controller.APPLICATION, found.namespace(), name));
  }

  private static ApplicationPlace place(
      KubernetesClients clients,
      String target,
      String namespace,
      String name,
      Predicate<Found> isParent) {
    ApplicationSearch search = new ApplicationSearch(clients, target);
    ApplicationPlace own =
        new ApplicationPlace(
            target,
            search.namespaceIn(target, namespace),
            name,
            _ -> true,
            search.whyNone(name, List.of()));
    Optional<String> management = clients.argoCd(target).management();
    if (management.isEmpty()) {
      return own;
    }
    List<Found> named = search.named(namespace, name);
    List<Found> meant =
        named.stream()
            .filter(one ->
                search.deploysHere(one) || (!one.cluster().equals(target) && isParent.test(one)))
            .toList();
    if (meant.size() > 1) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("application.twice", name, target));
    }
    if (meant.isEmpty() && named.stream().anyMatch(one -> one.cluster().equals(target))) {
      return own;
    }
    if (meant.isEmpty() && !named.isEmpty()) {
      throw new RunbookException(RunbookError.TARGET_NOT_FOUND, search.whyNone(name, named));
    }
    if (meant.isEmpty()) {
      return new ApplicationPlace(
          management.get(),
          search.namespaceIn(management.get(), namespace),
          name,
          _ -> false,
          own.ifMissing());
    }
    Found found = meant.getFirst();
    JsonNode destination = found.object().at("/spec/destination");
    return new ApplicationPlace(
        found.cluster(),
        found.namespace(),
        name,
        now ->
            now.at("/spec/destination").equals(destination)
                || search.deploysHere(new Found(found.cluster(), now)),
        Text.EMPTY);
  }
}
