package dev.tasuki.activities.gitops;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationPlace;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.gitops.RefreshSource;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;

/** Sets the annotation by which Argo CD or Flux is asked to fetch. */
public record RefreshSourceHandler(KubernetesClients clients)
    implements ObjectHandler<RefreshSource.Input, GitContracts.Changed> {
  @Override
  public Prepared<GitContracts.Changed> prepare(RefreshSource.Input input, Attempt attempt) {
    boolean argo = input.kind().equals(Controller.APPLICATION);
    OneObject place =
        argo
            ? new OneObject(
                clients,
                attempt,
                ApplicationPlace.alsoOfParents(
                    clients, attempt.call(), input.namespace(), input.name()))
            : gitRepository(input, attempt);
    GenericKubernetesResource read = place.getToChange(contract().name());
    Map<String, String> request =
        argo
            ? Map.of("argocd.argoproj.io/refresh", "normal")
            : Map.of("reconcile.fluxcd.io/requestedAt", attempt.call().token());
    return place.located(
        Prepared.change(
            Map.of(RefreshSource.UID, read.getMetadata().getUid()),
            List.of(Text.of("gitops.refreshes", place.shown())),
            () -> {
              var _ = place.merge(read, Map.of("metadata", Map.of("annotations", request)), "");
              return new GitContracts.Changed(true);
            }));
  }

  private OneObject gitRepository(RefreshSource.Input input, Attempt attempt) {
    GitSource source =
        new ControllerSearch(clients, attempt.call())
            .sourcesOf(input.kind(), input.namespace(), input.name()).stream()
                .findFirst()
                .orElseThrow(() ->
                    new RunbookException(
                        RunbookError.TARGET_NOT_FOUND,
                        Text.of("gitops.no-source", input.kind(), input.name())));
    GitSource.Fetcher fetcher = source.fetcher();
    String cluster = source.deployer().cluster();
    return new OneObject(
        clients,
        attempt,
        new ObjectPlace(
            "source.toolkit.fluxcd.io/v1", fetcher.kind(), fetcher.namespace(), fetcher.name()),
        cluster.isEmpty() ? attempt.call().target().name() : cluster);
  }
}
