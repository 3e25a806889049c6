package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.activities.git.CommitFixHandler;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.gitops.MergeFixHandler;
import dev.tasuki.activities.gitops.ReadPauseStatusHandler;
import dev.tasuki.activities.gitops.Tracer;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.activities.gitops.updaters.Updaters;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.argocd.ReadPauseStatus;
import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.gitops.MergeFix;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.testing.RenderTools;
import dev.tasuki.values.json.Json;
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
  private static final String API = "Deployment/api";
  private static final String BRANCH = "tasuki/fix";
  private static final String KUSTOMIZE_API = "kustomize.toolkit.fluxcd.io/v1";

  /** A declared Helm repository that does not answer. */
  final String deadCharts = "http://127.0.0.1:" + Ports.free();

  private final Shop shop;
  private final CustomResources applications;
  private final FakeGitServer server = new FakeGitServer(FakeGitServer.Product.GITHUB);
  private final Renderings renderings;
  private final List<Map<String, Object>> history = new ArrayList<>();
  private String head = "";
  private boolean opened;
  private boolean flux;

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
          charts: { kind: helm, url: "%s" }
        """
            .formatted(server.url(), deadCharts);
    Path file = Files.writeString(folder.resolve("tasuki.yml"), systems);
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    renderings =
        renderings(
            new Systems(
                configuration.systems(), Secrets.of(Map.of("TOKEN", server.token()))::find));
    shop.create(
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: %s }
        spec:
          syncPolicy: { automated: { selfHeal: true } }
        """
            .formatted(APP));
    configure(source);
  }

  /** Sets the sources of the Application, as a change outside Git does. */
  void configure(String... settings) {
    List<Map<String, Object>> sources = new ArrayList<>();
    for (String one : settings) {
      Map<String, Object> source =
          new TreeMap<>(
              Map.of("repoURL", server.site() + "/acme/deploy.git", "targetRevision", "main"));
      source.putAll(
          Json.tree(
              shop.client()
                  .getKubernetesSerialization()
                  .unmarshal("---\n{ " + one + " }", Map.class)));
      sources.add(source);
    }
    applications.edit(
        APP,
        application -> {
          Map<String, Object> spec = application.get("spec");
          spec.keySet().removeAll(List.of("source", "sources"));
          spec.putAll(
              sources.size() > 1
                  ? Map.of("sources", sources)
                  : Map.of("source", sources.getFirst()));
          return application;
        });
  }

  /** Makes the Application that of an ApplicationSet whose template has its present settings. */
  void generateFromList() {
    CustomResources sets =
        CustomResources.install(
            shop, "applicationset-crd.yaml", "argoproj.io/v1alpha1", "ApplicationSet");
    shop.create(
        """
        apiVersion: argoproj.io/v1alpha1
        kind: ApplicationSet
        metadata: { name: shops }
        spec:
          generators: [{ list: { elements: [{ name: %s }] } }]
          template: { metadata: { name: "{{name}}" }, spec: %s }
        """
            .formatted(APP, Json.write(applications.get(APP).get("spec"))));
    applications.edit(
        APP,
        application -> {
          application.addOwnerReference(sets.get("shops")).setController(true);
          return application;
        });
  }

  /** From now on, a Kustomization deploys this folder. A later call changes its folder. */
  void followWithFlux(String path) {
    CustomResources.install(
        shop, "gitrepository-crd.yaml", "source.toolkit.fluxcd.io/v1", "GitRepository");
    CustomResources kustomizations =
        CustomResources.install(shop, "kustomization-crd.yaml", KUSTOMIZE_API, "Kustomization");
    if (flux) {
      // Times have whole seconds, and this change has to be later than all before it.
      long before = Instant.now().getEpochSecond();
      shop.await(() -> Instant.now().getEpochSecond() > before);
      kustomizations.edit(
          APP,
          kustomization -> {
            kustomization.<Map<String, Object>>get("spec").put("path", path);
            return kustomization;
          });
      return;
    }
    flux = true;
    shop.create(
        """
        apiVersion: source.toolkit.fluxcd.io/v1
        kind: GitRepository
        metadata: { name: deploy }
        spec: { url: "%s/acme/deploy.git", ref: { branch: main } }
        """
            .formatted(server.site()));
    shop.create(
        """
        apiVersion: %s
        kind: Kustomization
        metadata: { name: %s }
        spec: { path: %s, sourceRef: { kind: GitRepository, name: deploy } }
        """
            .formatted(KUSTOMIZE_API, APP, path));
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
    if (flux) {
      deployment.getMetadata().setAnnotations(Map.of());
      deployment
          .getMetadata()
          .setLabels(
              Map.of(
                  "kustomize.toolkit.fluxcd.io/name",
                  APP,
                  "kustomize.toolkit.fluxcd.io/namespace",
                  shop.namespace()));
    }
    shop.client()
        .resource(deployment)
        .inNamespace(shop.namespace())
        .fieldManager(flux ? "kustomize-controller" : "argocd-controller")
        .forceConflicts()
        .serverSideApply();
    shop.await(() -> {
      Deployment now = shop.deployed("api").get();
      return now.getStatus() != null
          && Objects.equals(
              now.getStatus().getObservedGeneration(), now.getMetadata().getGeneration())
          && (Boolean.TRUE.equals(now.getSpec().getPaused()) || hasReplicaSet(now));
    });
    // Times have whole seconds, so the first sync is dated back.
    Duration back = history.isEmpty() ? Duration.ofHours(1) : Duration.ZERO;
    noteSync(began.minus(back), Instant.now().minus(back));
  }

  /** If the replicas change too, the controller reports the generation before it makes this. */
  private boolean hasReplicaSet(Deployment deployment) {
    var pod = deployment.getSpec().getTemplate().getSpec();
    return shop
        .client()
        .apps()
        .replicaSets()
        .inNamespace(shop.namespace())
        .list()
        .getItems()
        .stream()
        .anyMatch(set -> set.getSpec().getTemplate().getSpec().equals(pod));
  }

  /** A later sync that leaves the Deployment as it is. */
  void syncOthers() {
    Instant later = Instant.now().plus(Duration.ofMinutes(5));
    noteSync(later, later);
  }

  private Object revisionOf(Object source) {
    Map<String, Object> settings = Json.tree(source);
    return settings.containsKey("chart") ? settings.getOrDefault("targetRevision", "") : head;
  }

  private void noteSync(Instant began, Instant ended) {
    Map<String, Object> entry =
        new TreeMap<>(
            Map.of(
                "id",
                history.size(),
                "deployStartedAt",
                began.toString(),
                "deployedAt",
                ended.toString()));
    Map<String, Object> spec = applications.get(APP).get("spec");
    entry.putAll(
        spec.get("sources") instanceof List<?> sources
            ? Map.of(
                "sources", sources, "revisions", sources.stream().map(this::revisionOf).toList())
            : Map.of("source", spec.get("source"), "revision", head));
    history.add(entry);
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
    return release("");
  }

  TraceFault.Output release(String cause) {
    return trace(renderings, API, "roll-back", "", "", cause);
  }

  TraceFault.Output releaseWithoutRepository() {
    return trace(renderings(Systems.NONE), API, "roll-back", "", "", "");
  }

  TraceFault.Output memory(String limit) {
    return trace(renderings, API, "raise-memory", "", limit, "");
  }

  TraceFault.Output replicas(int wanted) {
    return trace(renderings, API, "set-field", "/spec/replicas", String.valueOf(wanted), "");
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
    return trace(renderings, "ConfigMap/edge", "set-field", "/data", "", "");
  }

  /** Commits a fix, and returns the files that its branch changes. */
  Map<String, String> propose(TraceFault.GitFix fix) {
    Map<String, Object> input = new TreeMap<>(Json.tree(fix));
    input.remove("faults");
    input.putAll(Map.of("branch", BRANCH, "edits", List.of()));
    var _ =
        new CommitFixHandler(renderings.repositories(), InstantSource.system(), Updaters::apply)
            .act(Json.convert(input, CommitFix.Input.class), RealAttempt.ungated());
    return renderings
        .repositories()
        .named("deploy", RealAttempt.ungated().call().target())
        .work(copy -> {
          SourceTree fixed = copy.tree(copy.head(BRANCH));
          Map<String, String> texts = new TreeMap<>();
          for (String file : fixed.differing(copy.tree(copy.head("main")))) {
            texts.put(file, fixed.text(file).orElse("(deleted)"));
          }
          return texts;
        });
  }

  /** What the approval of the proposed fix would show and rest on. */
  Look preview(TraceFault.GitFix fix) {
    if (!opened) {
      project().open(BRANCH, "main", "tasuki", "Fix", "");
      opened = true;
    }
    return new MergeFixHandler(renderings).look(merging(fix), RealAttempt.ungated());
  }

  void merge(TraceFault.GitFix fix, Look approved) {
    var _ =
        new MergeFixHandler(renderings)
            .act(merging(fix), RealAttempt.approved(Json.tree(approved.facts())));
  }

  private MergeFix.Input merging(TraceFault.GitFix fix) {
    return new MergeFix.Input(
        "deploy", "main", BRANCH, "Application", shop.namespace(), APP, fix.faults());
  }

  /** Another Application that deploys a folder of the repository. */
  void addApplication(String name, String source) {
    shop.create(
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: %s }
        spec:
          source: { repoURL: "%s/acme/deploy.git", targetRevision: main, %s }
        """
            .formatted(name, server.site(), source));
  }

  ReadPauseStatus.Output pauseStatus(TraceFault.GitFix fix) {
    applications.edit(
        APP,
        application -> {
          application
              .<Map<String, Object>>get("spec", "syncPolicy", "automated")
              .put("enabled", false);
          application.<Map<String, Object>>get("status", "sync").put("revision", head);
          return application;
        });
    return new ReadPauseStatusHandler(renderings)
        .read(new ReadPauseStatus.Input(APP, shop.namespace(), "0", fix), RealAttempt.ungated());
  }

  private Renderings renderings(Systems systems) {
    return new Renderings(
        (_, _) -> shop.client(),
        systems,
        new GitRepositories(systems),
        RenderPrograms.find(RenderTools.fetch()));
  }

  private TraceFault.Output trace(
      Renderings known, String object, String action, String field, String value, String cause) {
    return new Tracer(known, RealAttempt.ungated().call(), InstantSource.system())
        .trace(
            new TraceFault.Input(
                shop.namespace(), object, action, field, "api", 1, value, "argocd", cause),
            true);
  }

  @Override
  public void close() {
    // A later test would take them for other users of its repository.
    shop.client()
        .genericKubernetesResources("argoproj.io/v1alpha1", "Application")
        .inNamespace(shop.namespace())
        .delete();
    if (flux) {
      shop.client()
          .genericKubernetesResources(KUSTOMIZE_API, "Kustomization")
          .inNamespace(shop.namespace())
          .delete();
    }
    server.close();
  }
}
