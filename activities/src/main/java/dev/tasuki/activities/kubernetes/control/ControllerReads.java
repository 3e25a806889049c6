package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the objects of controllers. A cluster need not have their kinds, nor a role allow them. */
final class ControllerReads {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerReads.class);
  private static final int MOST = 2_000;

  /** Group, version and resource, by kind. */
  private static final Map<String, String> KINDS =
      Map.of(
          "Application", "argoproj.io/v1alpha1/applications",
          "ApplicationSet", "argoproj.io/v1alpha1/applicationsets",
          "Rollout", "argoproj.io/v1alpha1/rollouts",
          "Kustomization", "kustomize.toolkit.fluxcd.io/v1/kustomizations",
          "HelmRelease", "helm.toolkit.fluxcd.io/v2/helmreleases",
          "GitRepository", "source.toolkit.fluxcd.io/v1/gitrepositories",
          "ScaledObject", "keda.sh/v1alpha1/scaledobjects",
          "Canary", "flagger.app/v1beta1/canaries",
          "HorizontalPodAutoscaler", "autoscaling/v2/horizontalpodautoscalers");

  private final KubernetesClient client;
  private final Set<String> unlisted = new TreeSet<>();

  ControllerReads(KubernetesClient client) {
    this.client = client;
  }

  /** A missing node if there is none, or it may not be read. */
  JsonNode get(String kind, String namespace, String name) {
    // Both come from labels and annotations, which anybody can write.
    if (!KINDS.containsKey(kind)
        || !namespace.matches(Patterns.DNS_LABEL)
        || !name.matches(Patterns.NAME)) {
      return MissingNode.getInstance();
    }
    return whereAllowed(() -> new ObjectReads(client).get(definition(kind), namespace, name))
        .<JsonNode>flatMap(found -> found)
        .orElse(MissingNode.getInstance());
  }

  /** The object of an owner, whose kind may be any. */
  JsonNode owner(JsonNode reference, String namespace) {
    String kind = reference.path("kind").asText();
    String name = reference.path("name").asText();
    if (KINDS.containsKey(kind) || !name.matches(Patterns.NAME)) {
      return get(kind, namespace, name);
    }
    String apiVersion = reference.path("apiVersion").asText();
    return whereAllowed(
            () ->
                new ObjectReads(client)
                    .get(ApiPaths.definition(client, apiVersion, kind), namespace, name))
        .<JsonNode>flatMap(found -> found)
        .orElse(MissingNode.getInstance());
  }

  /**
   * Those that may be listed.
   *
   * @param namespace empty for all
   * @param fields a field selector; empty for all
   */
  List<JsonNode> list(String kind, String namespace, String fields) {
    ObjectReads.Wanted wanted = new ObjectReads.Wanted(namespace, fields, "", MOST);
    Optional<List<JsonNode>> listed =
        whereAllowed(
            () ->
                new ObjectReads(client)
                    .<JsonNode>list(definition(kind), wanted, item -> item.put("kind", kind)));
    if (listed.isEmpty() && isServed(kind)) {
      unlisted.add(kind);
    }
    return listed.orElse(List.of());
  }

  /** The kinds that the cluster has, and whose list was refused since the last call. */
  List<String> takeUnlisted() {
    List<String> kinds = List.copyOf(unlisted);
    unlisted.clear();
    return kinds;
  }

  /** A role without the right is refused whether or not the cluster has the kind. */
  private boolean isServed(String kind) {
    ResourceDefinitionContext definition = definition(kind);
    APIResourceList served =
        client.getApiResources(definition.getGroup() + "/" + definition.getVersion());
    return served != null
        && served.getResources().stream()
            .anyMatch(resource -> resource.getName().equals(definition.getPlural()));
  }

  private static <T> Optional<T> whereAllowed(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN
          && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      LOG.debug("a controller cannot be read: {}", e.getCode());
      return Optional.empty();
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_NOT_FOUND) {
        throw e;
      }
      LOG.debug("the cluster lacks the kind of a controller");
      return Optional.empty();
    }
  }

  private static ResourceDefinitionContext definition(String kind) {
    String[] parts = Objects.requireNonNull(KINDS.get(kind)).split("/", 3);
    return new ResourceDefinitionContext.Builder()
        .withGroup(parts[0])
        .withVersion(parts[1])
        .withKind(kind)
        .withPlural(parts[2])
        .withNamespaced(true)
        .build();
  }
}
