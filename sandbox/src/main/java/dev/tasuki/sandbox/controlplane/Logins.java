package dev.tasuki.sandbox.controlplane;

import java.util.Map;
import java.util.TreeMap;

/**
 * A worker's two cluster identities.
 *
 * @param reads has only the required read permissions, and may review its own access
 * @param changes has all other required permissions, and no read access
 */
public record Logins(ApiAccess reads, ApiAccess changes) {
  /** A kubeconfig with the context {@code NAME}, the current one, and {@code NAME-changes}. */
  public String kubeconfig(String context) {
    return ApiAccess.kubeconfig(
        context, new TreeMap<>(Map.of(context, reads, context + "-changes", changes)));
  }
}
