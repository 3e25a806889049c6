package dev.tasuki.worker.diagnosis;

import dev.tasuki.activities.kubernetes.access.UserKubeconfig;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.configuration.installation.DiagnoseRequest;
import dev.tasuki.configuration.targets.ArgoCdSettings;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Argo CD of the cluster that a user diagnoses.
 *
 * @param context that of the diagnosed cluster, by which {@code argocd cluster add} names it
 * @param management absent if Argo CD runs in the diagnosed cluster
 */
record UsersArgoCd(String context, Optional<KubernetesClient> management) implements AutoCloseable {
  private static final String OTHER = "";

  static UsersArgoCd connect(
      String context, DiagnoseRequest request, Map<String, String> environment) {
    return new UsersArgoCd(
        context,
        request
            .argoCdContext()
            .filter(other -> !other.equals(context))
            .map(other ->
                new UserKubeconfig(
                        request.kubeconfig().map(Path::of), Optional.of(other), environment)
                    .connect()));
  }

  ApplicationSearch search(KubernetesClient diagnosed) {
    return new ApplicationSearch(
        (cluster, _) -> cluster.equals(OTHER) ? management.orElseThrow() : diagnosed,
        context,
        new ArgoCdSettings(
            management.map(_ -> OTHER), ArgoCdSettings.USUAL_NAMESPACE, List.of(context)));
  }

  @Override
  public void close() {
    management.ifPresent(KubernetesClient::close);
  }
}
