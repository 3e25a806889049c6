package dev.tasuki.e2e.gitops;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.Closer;
import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.e2e.gitops.ControllerProcesses.Controller;
import dev.tasuki.e2e.gitops.OutageCase.Access;
import dev.tasuki.harness.GiteaServer;
import dev.tasuki.harness.TestTools;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.RenderTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Starts Tasuki, Gitea and the controllers that its cases need, and plays the cases side by side.
 * The worker has the roles that {@code tasuki permissions} prints.
 */
final class Outages implements AutoCloseable {
  private static final int AT_ONCE = Integer.getInteger("tasuki.gitops.at-once", 7);
  private static final List<String> STEADY =
      List.of(
          "workload-diagnose",
          "gitops-fix",
          "release-rollback",
          "pod-oom-eviction-recover",
          "pod-crashloop-recover",
          "image-pull-recover",
          "argocd-sync-recover");

  private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
  private final Map<String, Future<?>> begun = new HashMap<>();
  private final Closer parts = Closer.create();
  private final Path folder;
  private final ScenarioSandbox tasuki;
  private final GiteaServer gitea;
  private final GiteaRelay relay;
  private final Optional<ManagementCluster> management;

  /** Where the controllers run. */
  enum Controllers {
    BESIDE_THE_SHOPS,
    IN_A_MANAGEMENT_CLUSTER
  }

  Outages(Path folder, List<OutageCase> cases)
      throws IOException, InterruptedException, GeneralSecurityException {
    this(folder, cases, Controllers.BESIDE_THE_SHOPS);
  }

  Outages(Path folder, List<OutageCase> cases, Controllers where)
      throws IOException, InterruptedException, GeneralSecurityException {
    this.folder = folder;
    List<Controller> needed =
        cases.stream().flatMap(one -> one.tool().controllers().stream()).distinct().toList();
    needed.forEach(Controller::built);
    // The worker needs Helm and Kustomize to prove a fix in Git, whichever controller deploys it.
    var _ = RenderTools.fetch();
    // Gitea runs as another user.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
    try {
      tasuki = new ScenarioSandbox(NeedsContainers.sandboxOptions(folder), false);
      parts.register(tasuki::close);
      gitea = new GiteaServer(TestTools.fetchGitea(NeedsContainers.TOOLS), folder.resolve("gitea"));
      parts.register(gitea::close);
      relay = new GiteaRelay(gitea.url());
      parts.register(relay::close);
      management =
          where == Controllers.IN_A_MANAGEMENT_CLUSTER
              ? Optional.of(
                  parts.register(new ManagementCluster(folder.resolve("management"), sandbox())))
              : Optional.empty();
      start(needed, cases);
    } catch (IOException | RuntimeException | AssertionError e) {
      parts.close();
      throw e;
    }
    cases.stream()
        .filter(one -> one.access() != Access.RELAYED)
        .forEach(one -> begun.put(one.name(), begin(one)));
  }

  /**
   * Those whose names match {@code -Dtasuki.gitops=PATTERN,PATTERN}; those that run alone come
   * last.
   */
  static List<OutageCase> chosen(List<OutageCase> all) {
    String names = System.getProperty("tasuki.gitops", ".*").replace(',', '|');
    return all.stream()
        .filter(one -> one.name().matches(names))
        .sorted(Comparator.comparing(one -> one.access() == Access.RELAYED))
        .toList();
  }

  /** Waits for the end of a case, and throws if it has failed. */
  void await(OutageCase one) throws ExecutionException, InterruptedException {
    begun.computeIfAbsent(one.name(), _ -> begin(one)).get();
  }

  Sandbox sandbox() {
    return tasuki.sandbox();
  }

  GiteaRelay relay() {
    return relay;
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    parts.close();
  }

  private void start(List<Controller> needed, List<OutageCase> cases)
      throws IOException, InterruptedException, GeneralSecurityException {
    ContainerCluster cluster = ContainerCluster.of(sandbox().kubernetes());
    cluster.kubectl().run("delete", "namespace", "shop", "--wait=false");
    Layout.publishReleases(cluster.registry());
    ControllerProcesses controllers =
        new ControllerProcesses(
            ofControllers().running(), Files.createDirectories(folder.resolve("controllers")));
    parts.register(controllers::close);
    for (Controller controller : needed) {
      controllers.start(controller);
    }
    gitea.call("POST /orgs", Map.of("username", TeamRepository.OWNER));
    Path token = Files.createTempFile(folder, "git", ".token");
    Files.writeString(token, gitea.addUser("tasuki"));
    sandbox().aws().play(ShopFiles.resource("aws.yaml"));
    tasuki.adjust(settings -> configure(settings, token, cases));
    tasuki.startApplications();
  }

  private ObjectNode configure(ObjectNode settings, Path token, List<OutageCase> cases) {
    for (OutageCase one : cases) {
      if (one.access() == Access.UNDECLARED || one.tool() == OutageCase.Tool.HELM) {
        continue;
      }
      boolean relayed = one.access() == Access.RELAYED;
      String project = TeamRepository.OWNER + "/" + one.name();
      ObjectNode repository =
          settings
              .withObject(relayed ? "/systems/relayed-git" : "/systems/git")
              .put("kind", "gitea")
              .put("url", relayed ? relay.url() : gitea.url())
              .put("token", "file:" + token)
              .withObject("/repositories/" + one.name())
              .put("project", project);
      repository.putArray("paths").add(one.tool().hasLayout() ? "." : TeamRepository.PATH);
      if (one.tool().hasLayout()) {
        String ending = "-" + StoryRepositories.VALUES;
        settings
            .withObject("/systems/git/repositories")
            .set(one.name() + ending, repository.deepCopy().put("project", project + ending));
      }
      if (relayed) {
        repository.putArray("addresses").add(gitea.url() + "/" + project + ".git");
      }
    }
    STEADY.forEach(runbook ->
        settings.withObject("/runbook-settings/" + runbook + "/parameters").put("steady", "5s"));
    settings.withObject("/runbook-settings/argocd-sync-recover/parameters").put("patience", "1m");
    settings.withObject("/runbook-settings/argocd-autosync-restore/parameters").put("every", "10s");
    management.ifPresent(one -> one.declareIn(settings));
    return settings;
  }

  private RealCluster ofControllers() {
    return management.map(ManagementCluster::cluster).orElse((RealCluster) sandbox().kubernetes());
  }

  private Future<?> begin(OutageCase one) {
    return threads.submit(() -> {
      play(one);
      return one;
    });
  }

  private void play(OutageCase one) throws IOException {
    OnCall onCall = new OnCall(sandbox(), one.name());
    TeamShop shop = new TeamShop((RealCluster) sandbox().kubernetes(), one.name());
    TeamRepository repository =
        new TeamRepository(gitea, one.name(), folder.resolve("copies").resolve(one.name()));
    Deployer deployer = one.tool().deployer(shop, repository, ofControllers());
    try {
      one.play().play(new Outage(shop, repository, deployer, onCall));
      onCall.print("PASSED");
    } catch (RuntimeException | AssertionError e) {
      onCall.print("FAILED: " + e.toString().strip());
      onCall.print(
          ContainerCluster.of(shop.cluster())
              .kubectl()
              .run("get", "pods", "--namespace=" + one.name()));
      throw e;
    } finally {
      deployer.remove();
      shop.cluster().editor().delete("/api/v1/namespaces/" + one.name());
      shop.cluster().editor().delete("/api/v1/namespaces/" + shop.others());
    }
  }
}
