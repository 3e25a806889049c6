package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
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
          "HorizontalPodAutoscaler", "autoscaling/v2/horizontalpodautoscalers",
          "ConfigMap", "/v1/configmaps");

  /** The groups of the other kinds, whose version is looked up since it may differ. */
  private static final Map<String, String> GROUPS =
      Map.of(
          "Deployment", "apps",
          "HelmRepository", "source.toolkit.fluxcd.io",
          "OCIRepository", "source.toolkit.fluxcd.io",
          "HelmChart", "source.toolkit.fluxcd.io",
          "ExternalArtifact", "source.toolkit.fluxcd.io",
          "ArtifactGenerator", "source.extensions.fluxcd.io",
          "ImagePolicy", "image.toolkit.fluxcd.io",
          "ImageRepository", "image.toolkit.fluxcd.io",
          "ImageUpdateAutomation", "image.toolkit.fluxcd.io",
          "ImageUpdater", "argocd-image-updater.argoproj.io");

  private final KubernetesClient client;
  private final Set<String> unlisted = new TreeSet<>();

  ControllerReads(KubernetesClient client) {
    this.client = client;
  }

  /** A missing node if there is none, or it may not be read. */
  JsonNode get(String kind, String namespace, String name) {
    // Both come from labels and annotations, which anybody can write.
    if (!(KINDS.containsKey(kind) || GROUPS.containsKey(kind))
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
    return whereAllowed(() ->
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
    Optional<List<JsonNode>> listed = whereAllowed(() -> listed(kind, namespace, fields));
    if (listed.isEmpty() && isServed(kind)) {
      unlisted.add(kind);
    }
    return listed.orElse(List.of());
  }

  /** Those of all namespaces; absent if they may not be listed, or are too many. */
  Optional<List<JsonNode>> all(String kind) {
    if (!KINDS.containsKey(kind) && !GROUPS.containsKey(kind)) {
      return Optional.empty();
    }
    try {
      return whereAllowed(() -> listed(kind, "", ""))
          .or(() -> isServed(kind) ? Optional.empty() : Optional.of(List.of()));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_INVALID) {
        throw e;
      }
      LOG.warn("the cluster has too many objects of the kind {} to list them", kind);
      return Optional.empty();
    }
  }

  private List<JsonNode> listed(String kind, String namespace, String fields) {
    return new ObjectReads(client)
        .list(
            definition(kind),
            new ObjectReads.Wanted(namespace, fields, "", MOST),
            item -> item.put("kind", kind));
  }

  /** The kinds that the cluster has, and whose list was refused since the last call. */
  List<String> takeUnlisted() {
    List<String> kinds = List.copyOf(unlisted);
    unlisted.clear();
    return kinds;
  }

  /** A role without the right is refused whether or not the cluster has the kind. */
  private boolean isServed(String kind) {
    if (GROUPS.containsKey(kind)) {
      return discovered(kind).isPresent();
    }
    ResourceDefinitionContext definition = definition(kind);
    if (definition.getGroup().isEmpty()) {
      return true;
    }
    APIResourceList served =
        client.getApiResources(definition.getGroup() + "/" + definition.getVersion());
    return served != null
        && served.getResources().stream()
            .anyMatch(resource -> resource.getName().equals(definition.getPlural()));
  }

  /** Absent if the read is refused, or the cluster lacks the kind. */
  static <T> Optional<T> whereAllowed(Supplier<T> read) {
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

  /** A group lists its versions with the preferred one first, and not each has every kind. */
  private Optional<ResourceDefinitionContext> discovered(String kind) {
    return Optional.ofNullable(client.getApiGroup(GROUPS.get(kind))).stream()
        .flatMap(group -> group.getVersions().stream())
        .flatMap(version -> ApiPaths.served(client, version.getGroupVersion(), kind).stream())
        .findFirst();
  }

  private ResourceDefinitionContext definition(String kind) {
    if (GROUPS.containsKey(kind)) {
      return discovered(kind)
          .orElseThrow(() ->
              new RunbookException(
                  RunbookError.TARGET_NOT_FOUND,
                  Text.of("cluster.no-resource", kind, GROUPS.getOrDefault(kind, ""))));
    }
    return known(kind);
  }

  /** Of a kind whose version is the same everywhere. */
  static ResourceDefinitionContext known(String kind) {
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
