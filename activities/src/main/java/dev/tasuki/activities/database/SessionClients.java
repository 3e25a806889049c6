package dev.tasuki.activities.database;

import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names the workload behind a session by the address of its pod. */
record SessionClients(Map<String, String> workloads) {
  private static final Logger LOG = LoggerFactory.getLogger(SessionClients.class);
  private static final int MOST_PODS = 5_000;
  private static final ResourceDefinitionContext POD =
      new ResourceDefinitionContext.Builder()
          .withGroup("")
          .withVersion("v1")
          .withKind("Pod")
          .withPlural("pods")
          .withNamespaced(true)
          .build();

  /** If the pods cannot be read, sessions are named by user and address. */
  static SessionClients of(DeclaredDatabase database, KubernetesClients clusters) {
    Map<String, String> workloads = new HashMap<>();
    try {
      ObjectReads reads = new ObjectReads(clusters.of(database.cluster(), Identity.READ));
      for (String namespace : database.namespaces()) {
        String prefix = database.namespaces().size() > 1 ? namespace + "/" : "";
        reads
            .list(
                POD,
                new ObjectReads.Wanted(namespace, "", "", MOST_PODS),
                pod -> addressOf(new ApiObject(pod)))
            .forEach(
                pod -> pod.ifPresent(it -> workloads.put(it.getKey(), prefix + it.getValue())));
      }
    } catch (KubernetesClientException | RunbookException e) {
      LOG.warn(
          "the pods that use the database {} cannot be read: {}", database.name(), e.getMessage());
    }
    return new SessionClients(workloads);
  }

  String nameOf(DatabaseSession session) {
    return nameOf(session.user(), session.address());
  }

  String nameOf(String user, String address) {
    return workloads.getOrDefault(
        address, OutsideText.line(user + "@" + (address.isEmpty() ? "localhost" : address), 120));
  }

  /** The address of a pod that has ended may be another's now, and that of a node is shared. */
  private static Optional<Map.Entry<String, String>> addressOf(ApiObject pod) {
    String address = pod.text("/status/podIP");
    if (address.isEmpty()
        || pod.at("/spec/hostNetwork").asBoolean()
        || List.of("Succeeded", "Failed").contains(pod.text("/status/phase"))) {
      return Optional.empty();
    }
    String owner = pod.owner();
    String hash = pod.labels().getOrDefault("pod-template-hash", "");
    return Optional.of(
        Map.entry(
            address,
            owner.isEmpty()
                ? "Pod/" + pod.name()
                : owner.replaceFirst(
                    "^ReplicaSet/(.+)-" + Pattern.quote(hash) + "$", "Deployment/$1")));
  }
}
