package dev.tasuki.activities.kubernetes.access;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

/** A client as a worker has it, for tests of other packages. */
public final class WorkersClient {
  private WorkersClient() {}

  public static KubernetesClient of(Config config) {
    return ConfiguredClusters.client(config);
  }

  public static KubernetesClient at(String url) {
    return of(new ConfigBuilder(Config.empty()).withMasterUrl(url).build());
  }
}
