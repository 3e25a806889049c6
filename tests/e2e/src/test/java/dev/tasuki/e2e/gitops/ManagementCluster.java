package dev.tasuki.e2e.gitops;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.values.json.Json;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/**
 * A second control plane, without nodes, from which Argo CD deploys to the sandbox's cluster. The
 * worker has there what {@code tasuki permissions --format argocd} prints.
 */
final class ManagementCluster implements Closeable {
  private static final String NAME = "management";

  private final RealCluster cluster;
  private final Path kubeconfig;
  private final String managed;
  private final String destination;

  ManagementCluster(Path folder, Sandbox sandbox) throws IOException {
    ApiAccess shops = ((RealCluster) sandbox.kubernetes()).running().admin();
    managed = sandbox.clusterName();
    destination = shops.url();
    cluster = RealCluster.start(NeedsContainers.TOOLS.fetchKubernetes(), folder, 0);
    try {
      kubeconfig = Files.writeString(folder.resolve("of-the-worker"), cluster.kubeconfig(NAME));
      cluster.allow(
          ClusterRoles.of(
                  Library.shipped().runbooks().values().stream()
                      .flatMap(runbook -> runbook.calls().stream())
                      .toList())
              .ofManagement());
      register(shops);
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  RealCluster cluster() {
    return cluster;
  }

  void declareIn(ObjectNode settings) {
    settings
        .withObject("/clusters/" + NAME)
        .put("environment", "production")
        .put("kubeconfig", kubeconfig.toString())
        .put("context", NAME)
        .putObject("change")
        .put("context", NAME + "-changes");
    settings
        .withObject("/clusters/" + managed + "/argocd")
        .put("cluster", NAME)
        .putArray("destinations")
        .add(destination);
  }

  @Override
  public void close() {
    cluster.close();
  }

  /** As {@code argocd cluster add} does. */
  private void register(ApiAccess shops) {
    ObjectNode secret =
        ShownConfiguration.yaml(
            "{ apiVersion: v1, kind: Secret, metadata: { name: shops, namespace: argocd,"
                + " labels: { argocd.argoproj.io/secret-type: cluster } } }");
    String authority =
        Base64.getEncoder()
            .encodeToString(shops.certificateAuthority().getBytes(StandardCharsets.UTF_8));
    secret
        .putObject("stringData")
        .put("name", "shops")
        .put("server", destination)
        .put(
            "config",
            Json.write(
                Map.of(
                    "bearerToken", shops.token(), "tlsClientConfig", Map.of("caData", authority))));
    cluster.editor().apply(secret);
  }
}
