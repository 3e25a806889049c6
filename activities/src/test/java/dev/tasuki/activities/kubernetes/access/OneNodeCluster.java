package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.activities.dispatch.LoopbackServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** A cluster of which only one node can be read. */
public final class OneNodeCluster implements KubernetesClients, AutoCloseable {
  private final LoopbackServer server;
  private final KubernetesClient client;
  private final String name;
  private final String providerId;
  private volatile Optional<String> node;
  private int version;

  public OneNodeCluster(String name, String providerId) {
    this.name = name;
    this.providerId = providerId;
    this.node = Optional.of(json("uid-of-" + name, providerId, "{}", "[]", "{}"));
    server =
        new LoopbackServer(exchange -> {
          Optional<String> now = node;
          LoopbackServer.answer(
              exchange, now.isEmpty() ? 404 : 200, "application/json", now.orElse("{}"));
        });
    client = WorkersClient.at(server.url());
  }

  /** The node is gone from now on. */
  public void forget() {
    node = Optional.empty();
  }

  /** Another node has its name, or another instance is behind it. */
  public void replaced(String uid, String providerId) {
    node = Optional.of(json(uid, providerId, "{}", "[]", "{}"));
  }

  /** The same node, in another version, with these labels, taints and status, each as JSON. */
  public void differs(String labels, String taints, String status) {
    node = Optional.of(json("uid-of-" + name, providerId, labels, taints, status));
  }

  private String json(String uid, String provider, String labels, String taints, String status) {
    version++;
    return """
    {"kind": "Node", "apiVersion": "v1",
     "metadata": {"name": "%s", "uid": "%s", "resourceVersion": "%d", "labels": %s},
     "spec": {"providerID": "%s", "taints": %s}, "status": %s}\
    """
        .formatted(name, uid, version, labels, provider, taints, status);
  }

  @Override
  public KubernetesClient of(String cluster, Identity identity) {
    return client;
  }

  @Override
  public void close() {
    client.close();
    server.close();
  }
}
