package dev.tasuki.bench.gitops;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.gitops.TraceFaultHandler;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.bench.Measurements;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.harness.GiteaServer;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.RenderTools;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Times the handler of {@code git.trace} with a real Gitea and a real API server. Each round traces
 * another application, so that no round finds the renderings of an earlier one.
 */
public final class FaultyCommit {
  private static final int RECENT = 210;
  private static final int DEEP = 5_000;
  private static final String ARGO_CD = "argocd";

  private final KubernetesClient client;
  private final RealCluster cluster;
  private final GiteaServer gitea;
  private final Path folder;

  private FaultyCommit(
      KubernetesClient client, RealCluster cluster, GiteaServer gitea, Path folder) {
    this.client = client;
    this.cluster = cluster;
    this.gitea = gitea;
    this.folder = folder;
  }

  /** Prints a row for each layout. It fails if a wrong commit is named. */
  public static void print(Path home, int rounds, PrintStream out) throws IOException {
    ToolsCache tools = new ToolsCache(home, RenderTools.fetch(), out::println, Locale.ENGLISH);
    // Gitea runs as another user.
    Path folder =
        Files.createTempDirectory(
            "bench-git",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx--x--x")));
    try (RealCluster cluster =
            RealCluster.start(tools.fetchKubernetes(), folder.resolve("cluster"), 0);
        GiteaServer gitea = new GiteaServer(TestTools.fetchGitea(tools), folder.resolve("gitea"));
        KubernetesClient client =
            new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(cluster.running().admin().kubeconfig("real")))
                .build()) {
      cluster.define("argoproj.io", "v1alpha1", "Application", false);
      out.println(
          "| layout | first, with the fetch, s | a commit 200 back, s | a commit 5,000 back, s |");
      out.println("| --- | --- | --- | --- |");
      for (ManyApplications layout : ManyApplications.values()) {
        out.println(new FaultyCommit(client, cluster, gitea, folder).row(layout, rounds));
      }
    } finally {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private String row(ManyApplications layout, int rounds) throws IOException {
    String name = layout.name().toLowerCase(Locale.ROOT);
    gitea.call("POST /user/repos", Map.of("name", name, "default_branch", "main"));
    String url = gitea.url() + "/sre/" + name + ".git";
    List<Integer> depths = new ArrayList<>(List.of(DEEP));
    depths.addAll(Collections.nCopies(rounds, RECENT));
    depths.addAll(Collections.nCopies(rounds, DEEP));
    LongHistory history =
        new LongHistory(
            layout,
            depths,
            folder.resolve(name),
            url.replace("://", "://sre:" + gitea.token() + "@"));
    for (int application = 0; application < LongHistory.APPLICATIONS; application++) {
      deploy(layout, history, url, application);
    }
    Systems systems = systems(name);
    Renderings renderings =
        new Renderings(
            (_, _) -> client,
            systems,
            new GitRepositories(systems),
            RenderPrograms.find(RenderTools.fetch()));
    TraceFaultHandler handler = new TraceFaultHandler(renderings, InstantSource.system());
    List<Double> seconds =
        IntStream.range(0, depths.size())
            .mapToObj(one -> seconds(handler, layout, history, one))
            .toList();
    return "| %s | %.2f | %s | %s |"
        .formatted(
            layout.description(),
            seconds.getFirst(),
            Measurements.of(seconds.subList(1, 1 + rounds)).text(),
            Measurements.of(seconds.subList(1 + rounds, depths.size())).text());
  }

  private static double seconds(
      TraceFaultHandler handler, ManyApplications layout, LongHistory history, int application) {
    TraceFault.Input input =
        new TraceFault.Input(
            namespace(layout, application),
            "Deployment/api",
            "roll-back",
            "",
            "api",
            1,
            "",
            ARGO_CD,
            "");
    long began = System.nanoTime();
    TraceFault.Output found = handler.read(input, new PlainAttempt());
    double seconds = (System.nanoTime() - began) / 1e9;
    String bad = history.badCommit(application).orElseThrow().substring(0, 7);
    if (!found.origin().english().contains(bad) || !found.way().equals("git")) {
      throw new IllegalStateException(
          "expected a fix of commit %s, but got after %.1f s: %s"
              .formatted(bad, seconds, Json.write(found)));
    }
    return seconds;
  }

  /** Only a faulty application gets its Deployment, with a good and a bad revision. */
  private void deploy(ManyApplications layout, LongHistory history, String url, int application) {
    String name = ManyApplications.name(application);
    String namespace = namespace(layout, application);
    Map<String, Object> source = layout.source(url, application);
    cluster
        .editor()
        .apply(
            Json.mapper()
                .valueToTree(
                    Map.of(
                        "apiVersion", "argoproj.io/v1alpha1",
                        "kind", "Application",
                        "metadata", Map.of("name", name, "namespace", ARGO_CD),
                        "spec",
                            Map.of(
                                "source", source,
                                "destination", Map.of("name", "in-cluster", "namespace", namespace),
                                "syncPolicy", Map.of("automated", Map.of("selfHeal", true))),
                        "status", history.status(application, source))));
    if (history.badCommit(application).isPresent()) {
      release(name, namespace, history.goodTag(application));
      release(name, namespace, LongHistory.BAD);
    }
  }

  private void release(String application, String namespace, String tag) {
    ObjectNode api =
        client
            .getKubernetesSerialization()
            .convertValue(
                client
                    .getKubernetesSerialization()
                    .unmarshal(ManyApplications.deployment(tag), Deployment.class),
                ObjectNode.class);
    api.withObject("/metadata")
        .put("namespace", namespace)
        .putObject("annotations")
        .put(
            "argocd.argoproj.io/tracking-id",
            application + ":apps/Deployment:" + namespace + "/api");
    cluster.editor().applyAs("argocd-controller", api);
    BooleanSupplier observed =
        () ->
            cluster
                .editor()
                .find(api)
                .filter(now ->
                    now.at("/metadata/generation").equals(now.at("/status/observedGeneration")))
                .isPresent();
    if (!Await.until(Duration.ofMinutes(1), observed)) {
      throw new IllegalStateException("the Deployment of " + application + " got no ReplicaSet");
    }
  }

  private static String namespace(ManyApplications layout, int application) {
    return layout.name().toLowerCase(Locale.ROOT) + "-" + application;
  }

  private Systems systems(String name) throws IOException {
    String settings =
        """
        outbound: { allow-loopback: true }
        systems:
          git: { kind: gitea, url: "%s", token: "env:TOKEN", repositories: { deploy: { project: sre/%s, paths: [.] } } }
        """
            .formatted(gitea.url(), name);
    Path file = Files.writeString(folder.resolve("tasuki.yml"), settings);
    return new Systems(
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow().systems(),
        Secrets.of(Map.of("TOKEN", gitea.token()))::find);
  }
}
