package dev.tasuki.activities.gitops.render;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** What a controller takes from clusters when it renders. */
public interface ClusterFacts {
  /**
   * An object of the controller's own cluster, such as a GitRepository or the ConfigMap {@code
   * argocd-cm}. It is a missing node if there is none, or it may not be read, as no Secret may.
   */
  JsonNode get(String kind, String namespace, String name);

  /** Of the cluster that is deployed to, such as {@code 1.34.2}. */
  String kubernetesVersion();

  /** What that cluster serves, such as {@code apps/v1} and {@code apps/v1/Deployment}. */
  List<String> apiVersions();
}
