package dev.tasuki.configuration.targets;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Argo CD that deploys to a cluster.
 *
 * @param management the cluster in which it runs; absent if that is the cluster itself
 * @param destinations the names and addresses by which its Applications mean the cluster
 */
public record ArgoCdSettings(
    Optional<String> management, String namespace, List<String> destinations) {
  public static final String USUAL_NAMESPACE = "argocd";

  /** For a cluster that says nothing about Argo CD. */
  public static final ArgoCdSettings OWN =
      new ArgoCdSettings(Optional.empty(), USUAL_NAMESPACE, List.of());

  public ArgoCdSettings {
    destinations = List.copyOf(destinations);
  }

  /** Whether the server or name of a destination means the cluster in which Argo CD runs. */
  public static boolean isInCluster(String destination) {
    return plain(destination)
        .matches("in-cluster|https://kubernetes\\.default(\\.svc(\\.cluster\\.local)?)?");
  }

  /** Whether the server or name of a destination is one of the cluster's. */
  public boolean lists(String destination) {
    return !isInCluster(destination)
        && destinations.stream().map(ArgoCdSettings::plain).anyMatch(plain(destination)::equals);
  }

  /** The same with one more name or address. */
  public ArgoCdSettings alsoAt(String destination) {
    return new ArgoCdSettings(
        management,
        namespace,
        Stream.concat(destinations.stream(), Stream.of(destination)).toList());
  }

  /** EKS prints the host of a cluster in capitals, and clients add the port or a slash. */
  private static String plain(String destination) {
    if (!destination.contains("://")) {
      return destination;
    }
    return destination
        .replaceFirst("/+$", "")
        .replaceFirst("^(https://[^/]*):443(?=/|$)", "$1")
        .toLowerCase(Locale.ROOT);
  }
}
