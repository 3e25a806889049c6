package dev.tasuki.activities.gitops.compare;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a cluster serves, which a chart may ask. It takes a request for each group, so it is kept.
 */
final class ServedApis {
  private static final Logger LOG = LoggerFactory.getLogger(ServedApis.class);

  private final Cache<KubernetesClient, List<String>> known =
      CacheBuilder.newBuilder().weakKeys().expireAfterWrite(Duration.ofMinutes(10)).build();

  /** Such as {@code apps/v1} and {@code apps/v1/Deployment}. */
  List<String> of(KubernetesClient client) {
    List<String> served = known.getIfPresent(client);
    if (served == null) {
      served = read(client);
      known.put(client, served);
    }
    return served;
  }

  private static List<String> read(KubernetesClient client) {
    Set<String> versions = new TreeSet<>(Set.of("v1"));
    for (APIGroup group : client.getApiGroups().getGroups()) {
      group.getVersions().forEach(version -> versions.add(version.getGroupVersion()));
    }
    Set<String> served = new TreeSet<>(versions);
    // Another server answers for metrics, and may hang during an incident.
    versions.removeIf(version -> version.contains("metrics.k8s.io/"));
    for (String version : versions) {
      try {
        Stream.ofNullable(client.getApiResources(version))
            .flatMap(list -> list.getResources().stream())
            .filter(resource -> !resource.getName().contains("/"))
            .forEach(resource -> served.add(version + "/" + resource.getKind()));
      } catch (KubernetesClientException e) {
        LOG.warn("the kinds of {} cannot be read: {}", version, e.getCode());
      }
    }
    return List.copyOf(served);
  }
}
