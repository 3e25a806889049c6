package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Map;
import java.util.TreeMap;

/**
 * Identifies a Kubernetes object.
 *
 * @param apiVersion group and version, such as {@code apps/v1}; {@code v1} for core
 * @param namespace empty for a cluster-scoped kind
 */
public record ObjectPlace(String apiVersion, String kind, String namespace, String name) {
  /** Of a kind that has a flat record. */
  public static ObjectPlace of(Kind kind, String namespace, String name) {
    return new ObjectPlace(kind.apiVersion(), kind.word(), namespace, name);
  }

  /**
   * Where a runbook says that it stands.
   *
   * @param apiVersion empty for a kind that Tasuki knows
   * @throws RunbookException {@code INPUT_INVALID} for one that it does not
   */
  static ObjectPlace given(
      String action, String apiVersion, String kind, String namespace, String name) {
    if (!apiVersion.isEmpty()) {
      return new ObjectPlace(apiVersion, kind, namespace, name);
    }
    return ReviewedKinds.find(kind)
        .map(known -> new ObjectPlace(known.apiVersion(), kind, namespace, name))
        .orElseThrow(() -> Kinds.unknown(action, kind));
  }

  /**
   * What a generic action's contract says of it.
   *
   * @param given the API version as the runbook gives it
   */
  ContractFacts facts(ActionContract<?, ?> contract, String given) {
    return contract.facts(new TreeMap<>(Map.of("kind", kind, "apiVersion", given)));
  }

  /**
   * What the client has to know of its kind.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND} when the cluster does not know it, {@code
   *     INPUT_INVALID} when it stands in a namespace and none is given, or the other way round
   */
  ResourceDefinitionContext definition(KubernetesClient client) {
    ResourceDefinitionContext found = ApiPaths.definition(client, apiVersion, kind);
    if (found.isNamespaceScoped() && namespace.isEmpty()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("object.needs-namespace", kind, name));
    }
    if (!found.isNamespaceScoped() && !namespace.isEmpty()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("object.no-namespace", kind, namespace, name));
    }
    return found;
  }

  String path(KubernetesClient client) {
    return ApiPaths.collection(definition(client), namespace) + "/" + name;
  }

  /** As users name it: {@code Deployment "shop/api"}. */
  public String shown() {
    return "%s \"%s%s\"".formatted(kind, namespace.isEmpty() ? "" : namespace + "/", name);
  }
}
