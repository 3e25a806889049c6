package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.targets.ArgoCdSettings;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.URI;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The clusters of a configuration: a client for each, and each identity, made when first asked for.
 * They repeat nothing on their own, no request takes longer than the contracts say, and a cluster
 * that hangs holds up nobody who wants another one.
 */
public final class ConfiguredClusters implements KubernetesClients, AutoCloseable {
  private static final int CONNECT_MILLIS = 3_000;

  /** Shared, because each new one inspects the model's classes again and keeps the result. */
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

  private record Place(String cluster, Identity identity) {}

  private final SortedMap<String, ClusterSettings> clusters;
  private final Map<Place, ClusterConnection> connections;
  private final Outbound outbound;

  /** Clusters that no proxy is named for. */
  public ConfiguredClusters(SortedMap<String, ClusterSettings> clusters, EksTokens eks) {
    this(clusters, eks, Outbound.UNSET);
  }

  public ConfiguredClusters(
      SortedMap<String, ClusterSettings> clusters, EksTokens eks, Outbound outbound) {
    this(clusters, eks, outbound, Escalation::warn);
  }

  ConfiguredClusters(
      SortedMap<String, ClusterSettings> clusters,
      EksTokens eks,
      Outbound outbound,
      FirstLook first) {
    this.outbound = outbound;
    this.clusters = Collections.unmodifiableSortedMap(new TreeMap<>(clusters));
    this.connections = new HashMap<>();
    for (ClusterSettings cluster : clusters.values()) {
      connection(cluster, Identity.READ, cluster.access(), eks, first);
      cluster
          .change()
          .ifPresent(change -> connection(cluster, Identity.CHANGE, change, eks, first));
    }
  }

  /** Clusters of which none is on EKS. */
  public ConfiguredClusters(SortedMap<String, ClusterSettings> clusters) {
    this(
        clusters,
        (_, login) -> {
          throw new RunbookException(
              RunbookError.TARGET_UNCONFIGURED, Text.of("eks.no-tokens", login.cluster()));
        });
  }

  /** A callback that runs once for each identity's client. */
  @FunctionalInterface
  interface FirstLook {
    void at(String cluster, Identity identity, KubernetesClient client);
  }

  private void connection(
      ClusterSettings cluster,
      Identity identity,
      ClusterAccess access,
      EksTokens eks,
      FirstLook first) {
    connections.put(
        new Place(cluster.name(), identity),
        new ClusterConnection(
            () -> {
              Access how = Access.of(cluster, access, eks, System::getenv, InstantSource.system());
              return connect(how, access, cluster.name(), identity);
            },
            client -> first.at(cluster.name(), identity, client)));
  }

  @Override
  public KubernetesClient of(String cluster, Identity identity) {
    return open(cluster, identity).client();
  }

  @Override
  public ClusterLogin login(String cluster, Identity identity, Consumer<List<String>> handedOut) {
    ClusterConnection.Key key = open(cluster, identity);
    return new ClusterLogin(cluster, key.access(), key.route(), handedOut);
  }

  private ClusterConnection.Key open(String cluster, Identity identity) {
    if (!clusters.containsKey(cluster)) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("cluster.unknown", cluster));
    }
    ClusterConnection connection = connections.get(new Place(cluster, identity));
    if (connection == null) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("cluster.read-only", cluster, cluster, cluster));
    }
    return connection.open();
  }

  /** The addresses at which the cluster's identities reach it; empty if it is not configured. */
  public Optional<String> server(String cluster) {
    return Stream.of(Identity.values())
        .filter(identity -> connections.containsKey(new Place(cluster, identity)))
        .map(identity -> of(cluster, identity).getConfiguration().getMasterUrl())
        .distinct()
        .reduce((one, other) -> one + ", " + other);
  }

  /** The way that reads of a cluster take, in words. */
  public Text way(String cluster) {
    Config config = of(cluster, Identity.READ).getConfiguration();
    URI server = URI.create(config.getMasterUrl());
    return config.getHttpsProxy() == null ? outbound.way(server) : Text.of("way.own");
  }

  /** Whether an identity was ever loaded. */
  boolean opened(String cluster, Identity identity) {
    ClusterConnection connection = connections.get(new Place(cluster, identity));
    return connection != null && connection.opened();
  }

  @Override
  public Collection<Guarded> mayChange(String cluster) {
    ClusterSettings configured = clusters.get(cluster);
    return configured == null ? List.of() : configured.mayChange();
  }

  @Override
  public ArgoCdSettings argoCd(String cluster) {
    ClusterSettings configured = clusters.get(cluster);
    return configured == null ? ArgoCdSettings.OWN : configured.argoCd();
  }

  /** A client that keeps the contracts' times and repeats nothing. */
  static KubernetesClient client(Config config) {
    return client(
        new ClusterRoute(config, Outbound.UNSET),
        "cluster",
        Identity.CHANGE,
        Optional.empty(),
        Optional.empty());
  }

  /** Making a client sends nothing, so whatever fails here lies in its settings. */
  private ClusterConnection.Key connect(
      Access how, ClusterAccess access, String cluster, Identity identity) {
    try {
      ClusterRoute route = ClusterRoute.of(how.config(), access, outbound, System::getenv);
      return new ClusterConnection.Key(
          client(route, cluster, identity, how.token(), how.renewal()), how, route);
    } catch (RunbookException e) {
      throw e;
    } catch (RuntimeException mayQuoteAKey) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("kubeconfig.settings", cluster, CauseText.of(mayQuoteAKey)));
    }
  }

  static KubernetesClient client(
      ClusterRoute route,
      String cluster,
      Identity identity,
      Optional<BearerToken> token,
      Optional<Supplier<Config>> renewal) {
    Config config = bounded(route.config(), identity);
    return new KubernetesClientBuilder()
        .withKubernetesSerialization(SERIALIZATION)
        .withConfig(renewal.map(read -> renewedBy(read, config)).orElse(config))
        .withHttpClientFactory(
            new BoundedHttp(
                cluster,
                identity,
                route.outbound(),
                Optional.ofNullable(route.config().getTlsServerName())
                    .filter(name -> !name.isEmpty())))
        .withHttpClientBuilderConsumer(
            http -> http.addOrReplaceInterceptor(RequestHeaders.NAME, new RequestHeaders(token)))
        .build();
  }

  /**
   * To renew a token, the client would read only the file that has the context. The user may be
   * missing from that file, or be another one of the same name.
   */
  private static Config renewedBy(Supplier<Config> read, Config config) {
    return new Config(config) {
      @Override
      public Config refresh() {
        return read.get();
      }
    };
  }

  private static Config bounded(Config config, Identity identity) {
    return new ConfigBuilder(config)
        // BoundedHttp applies it; the client would only warn that it cannot.
        .withTlsServerName(null)
        .withRequestRetryBackoffLimit(0)
        .withRequestTimeout(Math.toIntExact(RequestTimes.whole(identity).toMillis()))
        .withConnectionTimeout(CONNECT_MILLIS)
        .withUserAgent("tasuki")
        .build();
  }

  @Override
  public void close() {
    connections.values().forEach(ClusterConnection::close);
  }
}
