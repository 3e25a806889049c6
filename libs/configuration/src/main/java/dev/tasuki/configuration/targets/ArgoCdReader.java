package dev.tasuki.configuration.targets;

import dev.tasuki.catalogue.Patterns;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;

/** Reads a cluster's {@code argocd}. */
final class ArgoCdReader {
  private static final ValueForm<String> NAMESPACE = ValueForms.like(Patterns.DNS_LABEL, "argocd");
  private static final ValueForm<String> DESTINATION =
      ValueForms.like("\\S(?:.{0,510}\\S)?", "https://prod-a.example.com");

  private ArgoCdReader() {}

  /**
   * The settings of one cluster.
   *
   * @param addresses those that the cluster's other settings give it
   */
  static ArgoCdSettings read(String cluster, List<String> addresses, Binder in) {
    ArgoCdSettings written =
        in.optional("argocd", argo -> written(cluster, argo))
            .orElse(ArgoCdSettings.OWN.alsoAt(cluster));
    return new ArgoCdSettings(
        written.management(),
        written.namespace(),
        Stream.concat(written.destinations().stream(), addresses.stream()).toList());
  }

  private static ArgoCdSettings written(String cluster, Binder in) {
    List<String> destinations = in.values("destinations", DESTINATION);
    if (destinations.stream().anyMatch(ArgoCdSettings::isInCluster)) {
      in.refuse(
          "destinations",
          Text.of("argocd-settings.in-cluster", cluster),
          Text.of("argocd-settings.in-cluster.hint"));
    }
    return new ArgoCdSettings(
        in.value("cluster", ValueForms.declared(Kind.CLUSTER))
            .filter(name -> !name.equals(cluster)),
        in.value("namespace", NAMESPACE).orElse(ArgoCdSettings.USUAL_NAMESPACE),
        destinations.isEmpty() ? List.of(cluster) : destinations);
  }
}
