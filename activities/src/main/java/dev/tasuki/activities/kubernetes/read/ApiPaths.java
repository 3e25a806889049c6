package dev.tasuki.activities.kubernetes.read;

import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ReviewedKind;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Optional;

/** Resolves the API path of a kind: from a table for built-in kinds, otherwise by discovery. */
public final class ApiPaths {
  private ApiPaths() {}

  /**
   * What the client has to know of a kind.
   *
   * @throws RunbookException {@code TARGET_NOT_FOUND} when the cluster does not know it
   */
  public static ResourceDefinitionContext definition(
      KubernetesClient client, String apiVersion, String kind) {
    return ReviewedKinds.find(apiVersion, kind)
        .filter(row -> row.apiVersion().equals(apiVersion))
        .map(ApiPaths::definition)
        .orElseGet(() -> discovered(client, apiVersion, kind));
  }

  /** What the client has to know of a kind of ours. */
  public static ResourceDefinitionContext definition(Kind kind) {
    return definition(kind.apiVersion(), kind.word(), kind.resource(), kind.namespaced());
  }

  private static ResourceDefinitionContext definition(ReviewedKind row) {
    return definition(row.apiVersion(), row.kind(), row.resource(), row.namespaced());
  }

  private static ResourceDefinitionContext definition(
      String apiVersion, String kind, String plural, boolean namespaced) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(ReviewedKind.group(apiVersion))
        .withVersion(apiVersion.substring(apiVersion.indexOf('/') + 1))
        .withKind(kind)
        .withPlural(plural)
        .withNamespaced(namespaced)
        .build();
  }

  /** As the cluster itself says; {@code TARGET_NOT_FOUND} when it does not know it. */
  static ResourceDefinitionContext discovered(
      KubernetesClient client, String apiVersion, String kind) {
    return served(client, apiVersion, kind)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_NOT_FOUND, Text.of("cluster.no-resource", kind, apiVersion)));
  }

  /** Empty if the cluster does not serve the kind in this version. */
  public static Optional<ResourceDefinitionContext> served(
      KubernetesClient client, String apiVersion, String kind) {
    APIResourceList known = client.getApiResources(apiVersion);
    return Optional.ofNullable(known)
        .flatMap(list ->
            list.getResources().stream()
                .filter(resource -> kind.equals(resource.getKind()))
                .filter(resource -> !resource.getName().contains("/"))
                .findFirst())
        .map((APIResource resource) ->
            definition(
                apiVersion,
                kind,
                resource.getName(),
                Boolean.TRUE.equals(resource.getNamespaced())));
  }

  /**
   * The path of all objects of a kind.
   *
   * @param namespace empty for all, or for a kind that has none
   */
  public static String collection(ResourceDefinitionContext of, String namespace) {
    String version =
        of.getGroup() == null || of.getGroup().isEmpty()
            ? "/api/" + of.getVersion()
            : "/apis/" + of.getGroup() + "/" + of.getVersion();
    return version
        + (of.isNamespaceScoped() && !namespace.isEmpty() ? "/namespaces/" + namespace : "")
        + "/"
        + of.getPlural();
  }
}
