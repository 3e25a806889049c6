package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.targets.ClusterAccess;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The way to one API server. A proxy or an authority of the cluster's own wins over {@code
 * outbound}, whether tasuki.yml or a kubeconfig names it.
 *
 * @param outbound chooses no proxy where the cluster has its own
 */
record ClusterRoute(Config config, Outbound outbound) {
  static ClusterRoute of(
      Config config,
      ClusterAccess access,
      Outbound outbound,
      Function<String, @Nullable String> environment) {
    ConfigBuilder builder = new ConfigBuilder(config);
    if (config.getCaCertFile() == null && config.getCaCertData() == null) {
      outbound
          .settings()
          .certificateAuthority()
          .ifPresent(file -> builder.withCaCertFile(file.toString()));
    }
    if (access.proxy().isPresent() || kubeconfigHasProxy(config, environment)) {
      return new ClusterRoute(builder.build(), Outbound.UNSET);
    }
    Config routed = builder.build();
    if (outbound.choosesProxy()) {
      routed.setHttpProxy(null);
      routed.setHttpsProxy(null);
      routed.setProxyUsername(null);
      routed.setProxyPassword(null);
      routed.setNoProxy(new String[0]);
    }
    return new ClusterRoute(routed, outbound);
  }

  /** With the default kubeconfig, the client has also copied these variables into its settings. */
  private static boolean kubeconfigHasProxy(
      Config config, Function<String, @Nullable String> environment) {
    return Stream.of(config.getHttpsProxy(), config.getHttpProxy())
        .filter(Objects::nonNull)
        .anyMatch(proxy ->
            Stream.of(
                    "HTTPS_PROXY",
                    "HTTP_PROXY",
                    "ALL_PROXY",
                    "https_proxy",
                    "http_proxy",
                    "all_proxy")
                .noneMatch(variable -> proxy.equals(environment.apply(variable))));
  }
}
