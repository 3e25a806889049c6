package dev.tasuki.configuration.targets;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How to connect and authenticate to a cluster.
 *
 * @param login the source of the address and the identity
 * @param tokenFile absolute path of a bearer token that overrides the login's; it is read for each
 *     request, because it is rotated externally
 * @param endpoint overrides the login's API server URL
 * @param authority overrides the login's certificate authority
 * @param proxy URL of an HTTP proxy to connect through
 */
public record ClusterAccess(
    Login login,
    Optional<Path> tokenFile,
    Optional<String> endpoint,
    Optional<Authority> authority,
    Optional<String> proxy) {

  /** By a kubeconfig alone. */
  public static ClusterAccess of(Login login) {
    return new ClusterAccess(
        login, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** The source of a cluster's address and of the identity that connects to it. */
  public sealed interface Login {
    /**
     * By a context of a kubeconfig.
     *
     * @param files absolute, and merged in this order as kubectl merges them; the client's default
     *     if empty
     * @param context the kubeconfig's current one if absent
     */
    record Kubeconfig(List<Path> files, Optional<String> context) implements Login {
      public Kubeconfig {
        files = List.copyOf(files);
      }
    }

    /** As the service account of the pod that the worker runs in, in the cluster it runs in. */
    record InCluster() implements Login {}

    /**
     * As an AWS identity, by a token that STS can check.
     *
     * @param cluster EKS's name of the cluster
     * @param region where STS signs, and the cluster is
     * @param role ARN of the role to assume before; absent for the account's own identity
     */
    record Eks(String cluster, String region, Optional<String> role) implements Login {}
  }

  /** Whose signature on the API server's certificate counts. */
  public sealed interface Authority {
    /** PEM in a file, absolute. */
    record InFile(Path file) implements Authority {}

    /** PEM in base64, as kubeconfigs hold it. */
    record Inline(String data) implements Authority {}
  }
}
