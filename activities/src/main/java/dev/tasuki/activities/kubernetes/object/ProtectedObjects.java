package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ReviewedKind;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects changes to protected objects unless the cluster's {@code may-change} allows them. Every
 * handler that changes an object named by a runbook must check here, both to preview and to act.
 */
public final class ProtectedObjects {
  /** On whatever belongs to an installation of Tasuki. */
  public static final String PART_OF = "app.kubernetes.io/part-of";

  public static final String TASUKI = "tasuki";

  private ProtectedObjects() {}

  /**
   * Refuses what is guarded.
   *
   * @param found the object as it is; absent if there is none
   * @throws RunbookException {@code TARGET_UNTOUCHABLE}
   */
  public static void check(
      KubernetesClients clients,
      ActionCall call,
      String action,
      ObjectPlace place,
      Optional<? extends HasMetadata> found) {
    check(clients, call.target().name(), action, place, found);
  }

  /** The same by the settings of the cluster that holds the object. */
  static void check(
      KubernetesClients clients,
      String cluster,
      String action,
      ObjectPlace place,
      Optional<? extends HasMetadata> found) {
    List<String> missing =
        guards(place, found).stream()
            .filter(guard -> !clients.mayChange(cluster).contains(guard))
            .map(Guarded::word)
            .toList();
    if (!missing.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_UNTOUCHABLE,
          Text.of(
              "object.protected",
              action,
              place.shown(),
              String.join(", ", missing),
              cluster,
              String.join(", ", missing)));
    }
  }

  /** Whether {@link #check} lets a workload in this namespace and with these labels be changed. */
  public static boolean allowsWorkload(
      KubernetesClients clients, ActionCall call, String namespace, Map<String, String> labels) {
    HasMetadata labelled = new GenericKubernetesResource();
    labelled.setMetadata(new ObjectMetaBuilder().withLabels(labels).build());
    return clients
        .mayChange(call.target().name())
        .containsAll(guards(ObjectPlace.of(Kind.DEPLOYMENT, namespace, ""), Optional.of(labelled)));
  }

  /** All that guards it; every one has to be lifted. */
  static Set<Guarded> guards(ObjectPlace place, Optional<? extends HasMetadata> found) {
    Set<Guarded> guards = EnumSet.noneOf(Guarded.class);
    switch (ReviewedKind.group(place.apiVersion())) {
      case "rbac.authorization.k8s.io" -> guards.add(Guarded.RBAC);
      case "admissionregistration.k8s.io" -> guards.add(Guarded.WEBHOOKS);
      case "apiextensions.k8s.io", "apiregistration.k8s.io" -> guards.add(Guarded.CRDS);
      case "" -> ofCore(place.kind()).ifPresent(guards::add);
      case String _ -> {}
    }
    String namespace = place.kind().equals("Namespace") ? place.name() : place.namespace();
    Guarded.ofNamespace(namespace).ifPresent(guards::add);
    if (ours(found)) {
      guards.add(Guarded.TASUKI);
    }
    return Collections.unmodifiableSet(guards);
  }

  private static Optional<Guarded> ofCore(String kind) {
    return switch (kind) {
      case "Secret" -> Optional.of(Guarded.SECRETS);
      case "Namespace" -> Optional.of(Guarded.NAMESPACES);
      case String _ -> Optional.empty();
    };
  }

  private static boolean ours(Optional<? extends HasMetadata> found) {
    return found
        .map(object -> object.getMetadata().getLabels())
        .map((Map<String, String> labels) -> TASUKI.equals(labels.get(PART_OF)))
        .orElse(false);
  }
}
