package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.configuration.targets.ArgoCdSettings;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the Applications that deploy to a cluster: in the cluster itself, and in its management
 * cluster. An Application's destination decides whether it is the cluster's, and never its name.
 */
public final class ApplicationSearch {
  /** A management cluster has the Applications of many clusters, and only some are kept. */
  static final int MOST = 50_000;

  private final KubernetesClients clients;
  private final String cluster;
  private final ArgoCdSettings argo;

  /**
   * An Application as it was read.
   *
   * @param cluster the one that holds it
   */
  public record Found(String cluster, ObjectNode object) {
    public String namespace() {
      return object.at("/metadata/namespace").asText();
    }
  }

  public ApplicationSearch(KubernetesClients clients, String cluster) {
    this(clients, cluster, clients.argoCd(cluster));
  }

  /** With other settings than those that the clients know. */
  public ApplicationSearch(KubernetesClients clients, String cluster, ArgoCdSettings argo) {
    this.clients = clients;
    this.cluster = cluster;
    this.argo = argo;
  }

  /** For a cluster of which only a client is known. */
  public ApplicationSearch(KubernetesClient client) {
    this((_, _) -> client, "");
  }

  /** Whether a kind is that of Applications. Other groups have a kind of the same name. */
  public static boolean isApplication(String apiVersion, String kind) {
    return kind.equals(Controller.APPLICATION) && apiVersion.startsWith("argoproj.io/");
  }

  /** The cluster's Application of this name; absent if it has none, or one in each cluster. */
  public Optional<Found> only(String namespace, String name) {
    List<Found> here = named(namespace, name).stream().filter(this::deploysHere).toList();
    return here.size() == 1 ? Optional.of(here.getFirst()) : Optional.empty();
  }

  /** The Applications of the management cluster that deploy here. */
  public List<Found> managed(ObjectReads.Wanted wanted) {
    if (argo.management().isEmpty()) {
      return List.of();
    }
    String management = argo.management().get();
    List<Found> found =
        new ObjectReads(clients.of(management, Identity.READ))
                .list(
                    definition(),
                    new ObjectReads.Wanted(
                        namespaceIn(management, wanted.namespace()),
                        wanted.fields(),
                        wanted.labels(),
                        MOST),
                    item ->
                        Optional.of(new Found(management, item.put("kind", Controller.APPLICATION)))
                            .filter(this::deploysHere))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    if (found.size() > wanted.most()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("application.too-many", management, wanted.most(), cluster));
    }
    return found;
  }

  /** Those of this name in both clusters, wherever they deploy. */
  List<Found> named(String namespace, String name) {
    if (argo.management().isEmpty()) {
      return in(cluster, namespace, name).stream().toList();
    }
    // A cluster without Argo CD refuses a role that does not know Applications.
    Optional<Found> own =
        ControllerReads.whereAllowed(() -> in(cluster, namespace, name)).flatMap(found -> found);
    return Stream.concat(own.stream(), in(argo.management().get(), namespace, name).stream())
        .toList();
  }

  /** The same in all namespaces that may be listed. */
  List<Found> namedAnywhere(String name) {
    return Stream.concat(Stream.of(cluster), argo.management().stream())
        .flatMap(holder ->
            new ControllerReads(clients.of(holder, Identity.READ))
                .list(Controller.APPLICATION, "", "metadata.name=" + name).stream()
                    .map(object -> new Found(holder, (ObjectNode) object)))
        .toList();
  }

  private Optional<Found> in(String holder, String namespace, String name) {
    return new ObjectReads(clients.of(holder, Identity.READ))
        .get(definition(), namespaceIn(holder, namespace), name)
        .map(object -> new Found(holder, object));
  }

  /** Runbooks and alerts mean Argo CD's own namespace by the usual one. */
  String namespaceIn(String holder, String namespace) {
    return namespace.equals(ArgoCdSettings.USUAL_NAMESPACE)
            && holder.equals(argo.management().orElse(cluster))
        ? argo.namespace()
        : namespace;
  }

  boolean deploysHere(Found found) {
    String destination = destination(found);
    if (destination.isEmpty() || ArgoCdSettings.isInCluster(destination)) {
      return found.cluster().equals(cluster);
    }
    String address = clients.of(cluster, Identity.READ).getMasterUrl().toString();
    return argo.alsoAt(address).lists(destination);
  }

  /** Argo CD refuses an Application that has both a server and a name. */
  private static String destination(Found found) {
    String server = found.object().at("/spec/destination/server").asText();
    return server.isEmpty() ? found.object().at("/spec/destination/name").asText() : server;
  }

  /** Says why the Applications of one name do not give the cluster's, and what to declare. */
  Text whyNone(String name, List<Found> named) {
    if (named.stream().filter(this::deploysHere).count() > 1) {
      return Text.of("application.twice", name, cluster);
    }
    if (named.isEmpty()) {
      return argo.management()
          .map(management ->
              Text.of("application.not-managed", management, name, argo.namespace(), cluster))
          .orElseGet(() -> Text.of("application.undeclared", cluster));
    }
    Found other = named.getLast();
    String destination = destination(other);
    if (destination.isEmpty() || ArgoCdSettings.isInCluster(destination)) {
      return Text.of("application.of-management", name, other.cluster(), cluster);
    }
    Text elsewhere =
        Text.of(
            "application.elsewhere",
            name,
            other.cluster(),
            FlatFields.line(destination, 200),
            cluster);
    return argo.management().isPresent()
        ? elsewhere
        : Text.join(" ", elsewhere, Text.of("application.undeclared", cluster));
  }

  private static ResourceDefinitionContext definition() {
    return ControllerReads.known(Controller.APPLICATION);
  }
}
