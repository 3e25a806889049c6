package dev.tasuki.activities.diagnosis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.capacity.ClusterObjects;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists kinds across all namespaces, and keeps of each object only what a survey or the rules of
 * capacity read.
 */
final class ClusterLists {
  private static final int MOST = 10_000;

  private final ObjectReads reads;
  private final List<ApiObject> objects = new ArrayList<>();
  private final List<String> unread = new ArrayList<>();

  ClusterLists(KubernetesClient client) {
    reads = new ObjectReads(client);
  }

  /** A list without which nothing can be judged: its failure is the step's. */
  List<ApiObject> require(
      String apiVersion, String kind, String plural, String namespace, String fields) {
    int slash = apiVersion.indexOf('/');
    ResourceDefinitionContext of =
        new ResourceDefinitionContext.Builder()
            .withGroup(apiVersion.substring(0, Math.max(slash, 0)))
            .withVersion(apiVersion.substring(slash + 1))
            .withKind(kind)
            .withPlural(plural)
            .withNamespaced(!namespace.isEmpty())
            .build();
    List<ApiObject> some =
        reads.list(
            of, new ObjectReads.Wanted(namespace, fields, "", MOST), item -> small(kind, item));
    objects.addAll(some);
    return some;
  }

  /** A kind that the cluster does not serve has no objects; any other failure leaves it unread. */
  void add(String apiVersion, String kind, String plural, String namespace, String fields) {
    try {
      require(apiVersion, kind, plural, namespace, fields);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        unread.add(kind);
      }
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_INVALID) {
        throw e;
      }
      unread.add(kind);
    }
  }

  ClusterObjects at(Instant now) {
    return new ClusterObjects(now, objects, unread.stream().distinct().toList());
  }

  private static ApiObject small(String kind, ObjectNode item) {
    item.withObjectProperty("metadata")
        .retain(
            "name",
            "namespace",
            "labels",
            "ownerReferences",
            "creationTimestamp",
            "deletionTimestamp");
    if (kind.equals("Pod")) {
      ObjectNode spec =
          item.withObjectProperty("spec")
              .retain("nodeName", "containers", "initContainers", "overhead", "resources");
      for (String list : List.of("containers", "initContainers")) {
        spec.path(list)
            .forEach(
                container -> ((ObjectNode) container).retain("name", "resources", "restartPolicy"));
      }
      item.withObjectProperty("status").retain("phase", "conditions");
    } else if (List.of("Deployment", "StatefulSet", "DaemonSet").contains(kind)) {
      item.withObjectProperty("spec").retain("replicas");
    } else if (kind.equals("Node")) {
      item.withObjectProperty("status").retain("addresses", "allocatable", "conditions");
    }
    return new ApiObject(item.put("kind", kind));
  }
}
