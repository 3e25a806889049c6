package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.shipped.ShippedHandlers;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.Logins;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The worker's own handlers, on a cluster that a kubeconfig of theirs names. */
final class HandlersOnCluster implements AutoCloseable {
  private final Path kubeconfig;
  private final ConfiguredClusters clusters;
  private final HandlerList all;

  private HandlersOnCluster(Logins logins, PodWorks works, List<Guarded> mayChange) {
    this.kubeconfig = written(logins);
    ClusterSettings cluster =
        new ClusterSettings(
            RealAttempt.CLUSTER,
            "test",
            "",
            "",
            "",
            context(kubeconfig, "real"),
            Optional.of(context(kubeconfig, "real-changes")),
            Optional.empty(),
            mayChange,
            Optional.empty());
    this.clusters = new ConfiguredClusters(new TreeMap<>(Map.of(cluster.name(), cluster)));
    this.all = ShippedHandlers.on(clusters, works, HandlersOnCluster::signed);
  }

  ConfiguredClusters clusters() {
    return clusters;
  }

  private static Path written(Logins logins) {
    try {
      return Files.writeString(Files.createTempFile("kubeconfig-", ""), logins.kubeconfig("real"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String signed(Target target, String bucket, String key) {
    return "https://%s.example.com/%s?signature=%s".formatted(bucket, key, target.name());
  }

  /** As one identity, whatever they do. */
  static HandlersOnCluster of(ApiAccess access) {
    return of(access, PodWorks.NONE);
  }

  /** Likewise, of a worker that lets this run within clusters. */
  static HandlersOnCluster of(ApiAccess access, PodWorks works) {
    return new HandlersOnCluster(new Logins(access, access), works, List.of());
  }

  /** Likewise, where some of what is guarded may be changed. */
  static HandlersOnCluster of(ApiAccess access, List<Guarded> mayChange) {
    return new HandlersOnCluster(new Logins(access, access), PodWorks.NONE, mayChange);
  }

  /** As two identities. */
  static HandlersOnCluster of(Logins logins) {
    return new HandlersOnCluster(logins, PodWorks.NONE, List.of());
  }

  private static ClusterAccess context(Path file, String name) {
    return ClusterAccess.of(new Login.Kubeconfig(List.of(file), Optional.of(name)));
  }

  /** What these actions say that they need, together. */
  static List<Permission.Rbac> permissions(ActionContract<?, ?>... contracts) {
    return Arrays.stream(contracts)
        .flatMap(contract -> contract.permissions().stream())
        .filter(Permission.Rbac.class::isInstance)
        .map(Permission.Rbac.class::cast)
        .toList();
  }

  /** What an action says that it needs with these constant inputs. */
  static List<Permission.Rbac> permissions(
      ActionContract<?, ?> contract, Map<String, String> constants) {
    return contract.facts(new TreeMap<>(constants)).permissions().stream()
        .filter(Permission.Rbac.class::isInstance)
        .map(Permission.Rbac.class::cast)
        .toList();
  }

  <I extends Record, O> Outcome<O> act(ActionContract<I, O> contract, I input, Attempt attempt) {
    return all.of(contract).act(input, attempt);
  }

  /** A first attempt that no gate covers. */
  <I extends Record, O> Outcome<O> act(ActionContract<I, O> contract, I input) {
    return act(contract, input, RealAttempt.ungated());
  }

  <I extends Record, O> O output(ActionContract<I, O> contract, I input, Attempt attempt) {
    return act(contract, input, attempt).output();
  }

  <I extends Record, O> O output(ActionContract<I, O> contract, I input) {
    return act(contract, input).output();
  }

  <I extends Record, O> Look look(ActionContract<I, O> contract, I input) {
    return look(contract, input, RealAttempt.ungated());
  }

  <I extends Record, O> Look look(ActionContract<I, O> contract, I input, Attempt attempt) {
    return all.of(contract).look(input, attempt);
  }

  @Override
  public void close() {
    clusters.close();
    try {
      Files.deleteIfExists(kubeconfig);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
