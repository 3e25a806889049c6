package dev.tasuki.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.sandbox.controlplane.RealCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** All objects of Argo CD or of Flux whose names begin with that of a case. */
record LayoutDeployer(RealCluster cluster, String name, boolean flux) implements Deployer {
  private static final String APPLICATIONS =
      "/apis/argoproj.io/v1alpha1/namespaces/argocd/applications";
  private static final List<String> OF_FLUX =
      List.of(
          "/apis/source.toolkit.fluxcd.io/v1/namespaces/flux-system/gitrepositories",
          "/apis/kustomize.toolkit.fluxcd.io/v1/namespaces/flux-system/kustomizations",
          "/apis/helm.toolkit.fluxcd.io/v2/namespaces/flux-system/helmreleases");
  private static final String REFRESH = "argocd.argoproj.io/refresh";
  private static final String REQUESTED = "reconcile.fluxcd.io/requestedAt";

  /** Its story installs them. */
  @Override
  public void install() {}

  void apply(String manifests) {
    Splitter.on("\n---\n")
        .split(manifests)
        .forEach(manifest -> cluster.editor().apply(ShownConfiguration.yaml(manifest)));
  }

  @Override
  public void deliver() {
    wake(kinds().getFirst());
  }

  /** The second round is for what a parent has created or changed in the first. */
  @Override
  public void reconcile() {
    for (int round = 0; round < 2; round++) {
      for (String kind : kinds()) {
        wake(kind);
        TeamShop.await("all are applied: " + kind, () -> objects(kind).allMatch(this::isApplied));
      }
    }
  }

  @Override
  public void remove() {
    for (String kind : kinds()) {
      objects(kind).toList().reversed().forEach(one -> cluster.editor().delete(path(kind, one)));
    }
  }

  /** The Application of the shop itself. */
  JsonNode application() {
    return cluster.find(APPLICATIONS + "/" + name).orElseThrow();
  }

  private boolean isApplied(JsonNode object) {
    JsonNode annotations = object.at("/metadata/annotations");
    JsonNode status = object.path("status");
    if (!flux) {
      return !annotations.has(REFRESH)
          && !object.has("operation")
          && (status.at("/sync/status").asText().equals("Synced")
              || object.at("/spec/syncPolicy/automated").isMissingNode());
    }
    return object.at("/spec/suspend").asBoolean()
        || (status.path("lastHandledReconcileAt").equals(annotations.path(REQUESTED))
            && status.path("observedGeneration").equals(object.at("/metadata/generation"))
            && status.path("conditions").valueStream().anyMatch(FluxDeployer::isReady));
  }

  private void wake(String kind) {
    Map<String, String> request =
        flux ? Map.of(REQUESTED, Instant.now().toString()) : Map.of(REFRESH, "normal");
    objects(kind)
        .forEach(one ->
            cluster
                .editor()
                .patch(path(kind, one), Map.of("metadata", Map.of("annotations", request))));
  }

  private List<String> kinds() {
    return flux ? OF_FLUX : List.of(APPLICATIONS);
  }

  private Stream<JsonNode> objects(String kind) {
    return cluster.find(kind).stream()
        .flatMap(list -> list.path("items").valueStream())
        .filter(one -> (one.at("/metadata/name").asText() + "-").startsWith(name + "-"));
  }

  private static String path(String kind, JsonNode object) {
    return kind + "/" + object.at("/metadata/name").asText();
  }
}
