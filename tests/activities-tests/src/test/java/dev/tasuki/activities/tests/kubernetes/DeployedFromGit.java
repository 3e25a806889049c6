package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.gitops.Tracer;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.HostedProject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * An Application on a real API server that follows a repository on the fake GitHub. The test does
 * the syncs.
 */
final class DeployedFromGit implements AutoCloseable {
  static final String APP = "shop";

  private final Shop shop;
  private final CustomResources applications;
  private final FakeGitServer server = new FakeGitServer(FakeGitServer.Product.GITHUB);
  private final GitRepositories repositories;
  private final List<Map<String, Object>> history = new ArrayList<>();
  private String head = "";

  /** The source is the inside of a flow mapping, such as {@code path: apps/shop}. */
  DeployedFromGit(Shop shop, Path folder, String source) throws IOException {
    this.shop = shop;
    this.applications =
        CustomResources.install(
            shop, "application-crd.yaml", "argoproj.io/v1alpha1", "Application");
    String systems =
        """
      outbound: { allow-loopback: true }
      systems:
        git: { kind: github, url: "%s", token: "env:TOKEN", repositories: { deploy: { project: acme/deploy, paths: [apps] } } }
      """
            .formatted(server.url());
    Path file = Files.writeString(folder.resolve("tasuki.yml"), systems);
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    repositories =
        new GitRepositories(
            new Systems(
                configuration.systems(), Secrets.of(Map.of("TOKEN", server.token()))::find));
    shop.create(
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: %s }
        spec:
          source: { repoURL: "%s/acme/deploy.git", targetRevision: main, %s }
          syncPolicy: { automated: { selfHeal: true } }
        """
            .formatted(APP, server.site(), source));
  }

  HostedProject project() {
    return server.project("acme/deploy");
  }

  /** Returns its hash as a finding shows it. */
  String commit(String author, String subject, Map<String, String> files) {
    head = project().commit("main", author, subject, files);
    return head.substring(0, 7);
  }

  /** The next sync is of this version of a chart. */
  void publish(String version) {
    head = version;
  }

  /** Applies the Deployment as Argo CD would have rendered the head, and notes the sync. */
  void sync(String manifest) {
    Instant began = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Deployment deployment =
        shop.client().getKubernetesSerialization().unmarshal(manifest, Deployment.class);
    deployment
        .getMetadata()
        .setAnnotations(
            Map.of(
                "argocd.argoproj.io/tracking-id",
                "%s_%s:apps/Deployment:%1$s/api".formatted(shop.namespace(), APP)));
    shop.client()
        .resource(deployment)
        .inNamespace(shop.namespace())
        .fieldManager("argocd-controller")
        .forceConflicts()
        .serverSideApply();
    shop.await(
        () -> {
          Deployment now = shop.deployed("api").get();
          return now.getStatus() != null
              && Objects.equals(
                  now.getStatus().getObservedGeneration(), now.getMetadata().getGeneration());
        });
    // Times have whole seconds, so the first sync is dated back.
    Duration back = history.isEmpty() ? Duration.ofHours(1) : Duration.ZERO;
    noteSync(began.minus(back), Instant.now().minus(back));
  }

  /** A later sync that leaves the Deployment as it is. */
  void syncOthers() {
    Instant later = Instant.now().plus(Duration.ofMinutes(5));
    noteSync(later, later);
  }

  private void noteSync(Instant began, Instant ended) {
    history.add(
        Map.of(
            "id",
            history.size(),
            "revision",
            head,
            "deployStartedAt",
            began.toString(),
            "deployedAt",
            ended.toString()));
    applications.edit(
        APP,
        application -> {
          application.setAdditionalProperty(
              "status",
              Map.of("sync", Map.of("status", "Synced", "revision", head), "history", history));
          return application;
        });
  }

  TraceFault.Output release() {
    return trace("roll-back", "", 1, "", repositories);
  }

  TraceFault.Output releaseWithoutRepository() {
    return trace("roll-back", "", 1, "", new GitRepositories(Systems.NONE));
  }

  TraceFault.Output memory(String limit) {
    return trace("raise-memory", "", 0, limit, repositories);
  }

  TraceFault.Output replicas(int wanted) {
    return trace("set-field", "/spec/replicas", 0, String.valueOf(wanted), repositories);
  }

  /** Applies a ConfigMap, and traces an edit of it whose faulty key is unknown. */
  TraceFault.Output editOf(String manifest) {
    ConfigMap settings =
        shop.client().getKubernetesSerialization().unmarshal(manifest, ConfigMap.class);
    settings
        .getMetadata()
        .setAnnotations(
            Map.of(
                "argocd.argoproj.io/tracking-id",
                "%s_%s:/ConfigMap:%1$s/edge".formatted(shop.namespace(), APP)));
    shop.client()
        .resource(settings)
        .inNamespace(shop.namespace())
        .fieldManager("argocd-controller")
        .forceConflicts()
        .serverSideApply();
    syncOthers();
    return new Tracer(
            (_, _) -> shop.client(),
            repositories,
            RealAttempt.ungated().call(),
            InstantSource.system())
        .trace(
            new TraceFault.Input(
                shop.namespace(), "ConfigMap/edge", "set-field", "/data", "", 0, "", "argocd"),
            true);
  }

  private TraceFault.Output trace(
      String action, String field, long toRevision, String value, GitRepositories known) {
    return new Tracer(
            (_, _) -> shop.client(), known, RealAttempt.ungated().call(), InstantSource.system())
        .trace(
            new TraceFault.Input(
                shop.namespace(),
                "Deployment/api",
                action,
                field,
                "api",
                toRevision,
                value,
                "argocd"),
            true);
  }

  @Override
  public void close() {
    server.close();
  }
}
