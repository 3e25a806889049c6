package dev.tasuki.activities.gitops.compare;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.gitops.render.Renderer;
import dev.tasuki.activities.gitops.render.program.DeclaredCharts;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.protocol.activity.ActionCall;
import io.fabric8.kubernetes.client.KubernetesClient;

/** What all renderings of a worker share: its clients, its repositories and its caches. */
public final class Renderings {
  private final KubernetesClients clients;
  private final Systems systems;
  private final GitRepositories repositories;
  private final Renderer renderer;
  private final ServedApis apis = new ServedApis();

  public Renderings(
      KubernetesClients clients,
      Systems systems,
      GitRepositories repositories,
      RenderPrograms programs) {
    this.clients = clients;
    this.systems = systems;
    this.repositories = repositories;
    this.renderer = new Renderer(programs);
  }

  public KubernetesClients clients() {
    return clients;
  }

  public GitRepositories repositories() {
    return repositories;
  }

  /** For one attempt, which sees each branch at one commit. */
  public RenderingContext context(ActionCall call, String argoNamespace) {
    KubernetesClient client = clients.reading(call);
    return new RenderingContext(
        renderer,
        new DeclaredCharts(systems, call.target()),
        new FetchedRevisions(repositories, call.target()),
        new ControllerSearch(clients, call, argoNamespace),
        () -> client.getKubernetesVersion().getGitVersion().replaceAll("^v|[-+].*", ""),
        () -> apis.of(client));
  }
}
