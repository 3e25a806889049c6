package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.sandbox.controlplane.ControlPlane;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/** Where a shop is while it is open. */
record Premises(ControlPlane plane, KubernetesClient client, String namespace, List<String> nodes)
    implements AutoCloseable {
  private static final AtomicInteger NAMED = new AtomicInteger();
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

  /** A name that no test of this JVM, and so of its control plane, is given again. */
  static String newName(Class<?> test) {
    String room = test.getSimpleName().replaceAll("IT$", "").toLowerCase(Locale.ROOT);
    return room + "-" + NAMED.incrementAndGet();
  }

  /** Makes the namespace, and nodes that are called {@code NAMESPACE-1} and so on. */
  static Premises open(ControlPlane plane, String namespace, int nodes) {
    plane.namespace(namespace);
    Config config =
        new ConfigBuilder(Config.fromKubeconfig(plane.admin().kubeconfig("real")))
            .withRequestRetryBackoffLimit(0)
            .build();
    return new Premises(
        plane,
        new KubernetesClientBuilder()
            .withKubernetesSerialization(SERIALIZATION)
            .withConfig(config)
            .build(),
        namespace,
        plane.nodes(namespace + "-", nodes));
  }

  @Override
  public void close() {
    try (client) {
      if (!client
          .pods()
          .inNamespace(namespace)
          .withField("spec.nodeName", "")
          .list()
          .getItems()
          .isEmpty()) {
        removeWorkloads();
      }
    }
  }

  /**
   * The scheduler would try a waiting pod again for each node that a later test adds. Deleting
   * every namespace would cost even more.
   */
  private void removeWorkloads() {
    client.apps().deployments().inNamespace(namespace).delete();
    client.apps().statefulSets().inNamespace(namespace).delete();
    client.pods().inNamespace(namespace).withField("spec.nodeName", "").delete();
  }
}
