package dev.tasuki.configuration.targets;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Kinds of objects that Tasuki refuses to change unless the cluster's {@code may-change} lists
 * them.
 */
public enum Guarded {
  /** Roles and their bindings. */
  RBAC("rbac"),
  /** Admission webhooks and policies. */
  WEBHOOKS("webhooks"),
  /** Definitions of custom resources, and aggregated APIs. */
  CRDS("crds"),
  SECRETS("secrets"),
  NAMESPACES("namespaces"),
  /** Everything in kube-system, kube-public and kube-node-lease. */
  KUBE_SYSTEM("kube-system"),
  /** Tasuki's own objects. */
  TASUKI("tasuki");

  private final String word;

  Guarded(String word) {
    this.word = word;
  }

  public String word() {
    return word;
  }

  public static Optional<Guarded> of(String word) {
    return Arrays.stream(values()).filter(one -> one.word.equals(word)).findFirst();
  }

  /** What protects everything in a namespace of this name. */
  public static Optional<Guarded> ofNamespace(String namespace) {
    return switch (namespace) {
      case "kube-system", "kube-public", "kube-node-lease" -> Optional.of(KUBE_SYSTEM);
      case "tasuki" -> Optional.of(TASUKI);
      default -> Optional.empty();
    };
  }

  public static List<String> words() {
    return Arrays.stream(values()).map(Guarded::word).toList();
  }
}
