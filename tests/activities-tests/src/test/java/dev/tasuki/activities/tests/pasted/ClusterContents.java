package dev.tasuki.activities.tests.pasted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The nodes and the objects of the namespace shop at one moment. */
record ClusterContents(List<Stored> all) {
  static final List<String> LISTS =
      Stream.of(
              "/apis/autoscaling/v2/@/horizontalpodautoscalers",
              "/apis/apps/v1/@/deployments",
              "/apis/apps/v1/@/statefulsets",
              "/apis/apps/v1/@/daemonsets",
              "/apis/apps/v1/@/replicasets",
              "/apis/apps/v1/@/controllerrevisions",
              "/apis/batch/v1/@/cronjobs",
              "/apis/batch/v1/@/jobs",
              "/apis/policy/v1/@/poddisruptionbudgets",
              "/api/v1/@/configmaps",
              "/api/v1/@/services",
              "/api/v1/@/pods",
              "/api/v1/nodes")
          .map(path -> path.replace("@", "namespaces/shop"))
          .toList();

  record Stored(String list, String kind, ObjectNode json) {
    String name() {
      return kind + "/" + text("/metadata/name");
    }

    String text(String pointer) {
      return json.at(pointer).asText();
    }

    int number(String pointer) {
      return json.at(pointer).asInt();
    }
  }

  Optional<String> path(String name) {
    return find(name).map(one -> one.list() + "/" + one.text("/metadata/name"));
  }

  private Optional<Stored> find(String name) {
    return all.stream().filter(one -> one.name().equals(name)).findFirst();
  }

  private Optional<Stored> withUid(String uid) {
    return all.stream().filter(one -> one.text("/metadata/uid").equals(uid)).findFirst();
  }

  private Optional<Stored> owner(Stored object) {
    return withUid(object.text("/metadata/ownerReferences/0/uid"));
  }

  private Stored root(Stored object) {
    return owner(object).map(this::root).orElse(object);
  }

  /** The objects on which a controller still has something to do. */
  List<String> moving() {
    return all.stream().filter(one -> !rests(one)).map(Stored::name).toList();
  }

  private boolean rests(Stored object) {
    JsonNode metadata = object.json().path("metadata");
    if (metadata.has("deletionTimestamp")
        || (metadata.has("ownerReferences") && owner(object).isEmpty())) {
      return false;
    }
    return switch (object.kind()) {
      case "Deployment", "StatefulSet" ->
          observed(object)
              && object
                  .text("/status/currentRevision")
                  .equals(object.text("/status/updateRevision"))
              && allEqual(
                  object.number("/spec/replicas"),
                  object.number("/status/replicas"),
                  object.number("/status/updatedReplicas"),
                  object.number("/status/readyReplicas"),
                  pods(object));
      case "DaemonSet" ->
          observed(object)
              && allEqual(
                  object.number("/status/desiredNumberScheduled"),
                  object.number("/status/updatedNumberScheduled"),
                  object.number("/status/numberReady"),
                  pods(object) - object.number("/status/numberMisscheduled"));
      case "HorizontalPodAutoscaler" ->
          find("Deployment/" + object.text("/spec/scaleTargetRef/name")).stream()
              .allMatch(one -> one.number("/spec/replicas") >= object.number("/spec/minReplicas"));
      case "Job" -> object.json().path("status").has("completionTime");
      case "Pod" -> object.text("/status/phase").matches("Running|Succeeded");
      case "Node" ->
          object.json().at("/spec/unschedulable").asBoolean()
              == object.json().at("/spec/taints").toString().contains("/unschedulable");
      default -> true;
    };
  }

  private static boolean observed(Stored object) {
    return object.number("/status/observedGeneration") == object.number("/metadata/generation");
  }

  private static boolean allEqual(Integer... numbers) {
    return Stream.of(numbers).distinct().count() == 1;
  }

  private int pods(Stored workload) {
    return (int)
        all.stream()
            .filter(one -> one.kind().equals("Pod") && root(one).name().equals(workload.name()))
            .count();
  }

  /** The objects without an owner that differ, themselves or in what they own. */
  Set<String> changedSince(ClusterContents start) {
    Set<String> names = new TreeSet<>();
    for (ClusterContents one : List.of(this, start)) {
      one.all.forEach(object -> names.add(one.root(object).name()));
    }
    names.removeIf(name -> family(name).equals(start.family(name)));
    return names;
  }

  private List<String> family(String root) {
    return all.stream()
        .filter(one -> root(one).name().equals(root))
        .map(one -> one.text("/metadata/uid") + written(one))
        .sorted()
        .toList();
  }

  /** Each object, and whether it is still the one that was there at the start. */
  List<String> comparable(ClusterContents start) {
    return all.stream()
        .map(one -> {
          boolean old = start.withUid(one.text("/metadata/uid")).isPresent();
          return "%s %s %s".formatted(one.kind(), old ? "kept" : "new", anonymous(written(one)));
        })
        .sorted()
        .toList();
  }

  /** All but the status, which controllers derive from the rest, and the record of who wrote. */
  private static String written(Stored object) {
    ObjectNode json = object.json().deepCopy();
    json.remove("status");
    json.withObject("/metadata")
        .remove(List.of("managedFields", "resourceVersion", "generation", "creationTimestamp"));
    if (object.kind().equals("Pod") && json.path("metadata").has("generateName")) {
      json.withObject("/metadata").remove("name");
    }
    json.withObject("/spec").remove(List.of("clusterIP", "clusterIPs"));
    return json.toString();
  }

  /** Without generated names and Tasuki's marks. Both ways stamp the template for a restart. */
  private String anonymous(String written) {
    String text =
        written
            .replaceAll(
                "\"(kubectl.kubernetes.io/restartedAt|tasuki.dev/restarted-by)\":\"[^\"]*\"",
                "\"restarted\":1")
            .replaceAll("\"tasuki.dev/[^\"]*\":\"(?:[^\"\\\\]|\\\\.)*\",?", "")
            .replace(",}", "}")
            .replaceAll(",\"(annotations|labels)\":\\{}", "")
            .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "UID")
            .replaceAll("\"timeAdded\":\"[^\"]*\"", "TIME")
            .replaceAll("kube-api-access-\\w+", "kube-api-access");
    for (Stored one : all) {
      if (one.kind().matches("ReplicaSet|ControllerRevision")) {
        text = text.replace(one.name().replaceFirst(".*-", ""), "HASH");
      }
    }
    return text;
  }
}
