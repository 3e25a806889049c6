package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.documents.ShownConfiguration;
import java.util.Map;

/** An Application of Argo CD, with auto-sync, pruning and self-heal. */
record ArgoDeployer(TeamShop shop, TeamRepository repository, Maker maker) implements Deployer {
  private static final String REFRESH = "argocd.argoproj.io/refresh";

  /** Who makes the Application. */
  enum Maker {
    TEAM,
    APPLICATION_SET,
    PARENT_APPLICATION
  }

  @Override
  public Map<String, String> files(Map<String, String> values) {
    Map<String, String> files = ShopFiles.plain(values);
    if (maker == Maker.PARENT_APPLICATION) {
      files.put(
          "../../argocd/shop.yaml",
          manifest("Application", shop.name(), spec(TeamRepository.PATH)));
    }
    return files;
  }

  @Override
  public void install() {
    String spec = spec(TeamRepository.PATH);
    shop.apply(
        switch (maker) {
          case TEAM -> manifest("Application", shop.name(), spec);
          case PARENT_APPLICATION ->
              manifest("Application", shop.name() + "-parent", spec("argocd"));
          case APPLICATION_SET ->
              manifest(
                  "ApplicationSet",
                  shop.name() + "-shops",
                  "{ generators: [list: { elements: [name: %s] }], template: { metadata: { name: '{{name}}' }, spec: %s } }"
                      .formatted(shop.name(), spec));
        });
  }

  @Override
  public void deliver() {
    shop.annotate(path(), REFRESH, "normal");
  }

  @Override
  public void reconcile() {
    String head = repository.head();
    shop.annotate(path(), REFRESH, "hard");
    TeamShop.await("the Application is synced to " + head, () -> isSyncedTo(head));
    assertThat(syncPolicy()).isEqualTo(ShownConfiguration.yaml(spec("")).path("syncPolicy"));
  }

  @Override
  public void remove() {
    shop.cluster()
        .editor()
        .delete(path().replace("/applications/", "/applicationsets/") + "-shops");
    shop.cluster().editor().delete(path() + "-parent");
    shop.cluster().editor().delete(path());
  }

  JsonNode syncPolicy() {
    return application().at("/spec/syncPolicy");
  }

  /** The state of its last sync. */
  JsonNode operation() {
    return application().at("/status/operationState");
  }

  private boolean isSyncedTo(String commit) {
    JsonNode application = application();
    return !application.at("/metadata/annotations").has(REFRESH)
        && !application.has("operation")
        && application.at("/status/sync/status").asText().equals("Synced")
        && application.at("/status/sync/revision").asText().equals(commit);
  }

  private JsonNode application() {
    return shop.read(path());
  }

  private String path() {
    return "/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/" + shop.name();
  }

  private String spec(String path) {
    return ("{ project: default, destination: { server: 'https://kubernetes.default.svc', namespace: %s },"
            + " source: { repoURL: '%s', path: '%s', targetRevision: main },"
            + " syncPolicy: { automated: { %sprune: true, selfHeal: true }, retry: { limit: 1 } } }")
        .formatted(
            shop.name(),
            repository.url(),
            path,
            maker == Maker.PARENT_APPLICATION ? "enabled: true, " : "");
  }

  private static String manifest(String kind, String name, String spec) {
    return """
    apiVersion: argoproj.io/v1alpha1
    kind: %s
    metadata: { name: %s, namespace: argocd }
    spec: %s
    """
        .formatted(kind, name, spec);
  }
}
