package dev.tasuki.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Map;

/**
 * A Kustomization or a HelmRelease of Flux. Its intervals are an hour, so a commit arrives only if
 * somebody asks for it.
 */
record FluxDeployer(TeamShop shop, TeamRepository repository, boolean helm) implements Deployer {
  static final String NAMESPACE = "flux-system";

  private static final String REQUESTED = "reconcile.fluxcd.io/requestedAt";

  @Override
  public Map<String, String> files(Map<String, String> values) {
    return helm ? ShopFiles.chart(values) : ShopFiles.plain(values);
  }

  @Override
  public void install() {
    create(
        "source.toolkit.fluxcd.io/v1",
        "GitRepository",
        "url: '%s', ref: { branch: main }".formatted(repository.url()));
    String source = "sourceRef: { kind: GitRepository, name: %s }".formatted(shop.name());
    if (helm) {
      create(
          "helm.toolkit.fluxcd.io/v2",
          "HelmRelease",
          ("targetNamespace: %1$s, storageNamespace: %1$s, releaseName: shop, driftDetection: { mode: enabled },"
                  + " upgrade: { timeout: 90s }, chart: { spec: { chart: %2$s, reconcileStrategy: Revision, %3$s } }")
              .formatted(shop.name(), TeamRepository.PATH, source));
    } else {
      create(
          "kustomize.toolkit.fluxcd.io/v1",
          "Kustomization",
          "targetNamespace: %s, path: %s, prune: true, %s"
              .formatted(shop.name(), TeamRepository.PATH, source));
    }
  }

  @Override
  public void deliver() {
    shop.annotate(
        path("source.toolkit.fluxcd.io/v1", "gitrepositories"),
        REQUESTED,
        Instant.now().toString());
  }

  @Override
  public void reconcile() {
    String path =
        helm
            ? path("helm.toolkit.fluxcd.io/v2", "helmreleases")
            : path("kustomize.toolkit.fluxcd.io/v1", "kustomizations");
    String head = repository.head().substring(0, 12);
    String now = Instant.now().toString();
    shop.annotate(path, REQUESTED, now);
    TeamShop.await(
        "Flux has applied " + head,
        () -> {
          JsonNode status = shop.read(path).path("status");
          return status.path("lastHandledReconcileAt").asText().equals(now)
              && status.path("lastAttemptedRevision").asText().contains(head)
              && status.path("conditions").valueStream().anyMatch(FluxDeployer::isReady);
        });
  }

  static boolean isReady(JsonNode condition) {
    return condition.path("type").asText().equals("Ready")
        && condition.path("status").asText().equals("True");
  }

  private void create(String version, String kind, String spec) {
    shop.apply(
        "{ apiVersion: %s, kind: %s, metadata: { name: %s, namespace: %s }, spec: { interval: 1h, %s } }"
            .formatted(version, kind, shop.name(), NAMESPACE, spec));
  }

  private String path(String version, String plural) {
    return "/apis/%s/namespaces/%s/%s/%s".formatted(version, NAMESPACE, plural, shop.name());
  }
}
