package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables that {@code kubectl get} asks for. */
final class Tables {
  private static final Column NAME = new Column("Name", false, Fields::name);
  private static final Column AGE = new Column("Age", false, Tables::age);
  private static final Column IMAGES = new Column("Images", true, Tables::images);
  private static final Column READY =
      new Column(
          "Ready",
          false,
          set -> set.at("/status/readyReplicas").asInt() + "/" + Fields.replicas(set));

  /** A wide column is shown only with {@code -o wide}. */
  private record Column(String name, boolean wide, Function<JsonNode, String> cell) {}

  private Tables() {}

  /** An object or a list of objects, as a table if the request asks for one. */
  static ObjectNode asAsked(LoopbackHttp.Request request, Resource resource, ObjectNode read) {
    if (!request.header("accept").contains("as=Table")) {
      return read;
    }
    List<Column> columns = columns(resource);
    ObjectNode table = read.objectNode().put("apiVersion", "meta.k8s.io/v1").put("kind", "Table");
    table.set("metadata", Fields.meta(read).deepCopy().retain("resourceVersion", "continue"));
    for (Column column : columns) {
      table
          .withArray("columnDefinitions")
          .addObject()
          .put("name", column.name())
          .put("type", "string")
          .put("format", column.equals(NAME) ? "name" : "")
          .put("priority", column.wide() ? 1 : 0);
    }
    ArrayNode rows = table.putArray("rows");
    (read.has("items") ? read.get("items").valueStream() : Stream.of(read))
        .forEach(object -> {
          ObjectNode row = rows.addObject().set("object", object);
          columns.forEach(column -> row.withArray("cells").add(column.cell().apply(object)));
        });
    return table;
  }

  private static List<Column> columns(Resource resource) {
    return switch (resource.kind()) {
      case "Deployment" ->
          List.of(
              NAME,
              READY,
              count("Up-to-date", "/status/updatedReplicas"),
              count("Available", "/status/availableReplicas"),
              AGE,
              IMAGES);
      case "ReplicaSet" ->
          List.of(
              NAME,
              count("Desired", "/spec/replicas"),
              count("Current", "/status/replicas"),
              count("Ready", "/status/readyReplicas"),
              AGE,
              IMAGES);
      case "StatefulSet" -> List.of(NAME, READY, AGE, IMAGES);
      case "Pod" ->
          List.of(
              NAME,
              new Column("Ready", false, Tables::readyContainers),
              new Column("Status", false, Tables::podStatus),
              count("Restarts", "/status/containerStatuses/0/restartCount"),
              AGE,
              new Column("Node", true, pod -> pod.at("/spec/nodeName").asText("<none>")));
      case "Node" -> List.of(NAME, new Column("Status", false, Tables::nodeStatus), AGE);
      default -> List.of(NAME, AGE);
    };
  }

  private static Column count(String name, String field) {
    return new Column(name, false, object -> object.at(field).asText("0"));
  }

  private static String readyContainers(JsonNode pod) {
    long ready =
        pod.at("/status/containerStatuses")
            .valueStream()
            .filter(container -> container.path("ready").asBoolean())
            .count();
    return ready + "/" + pod.at("/spec/containers").size();
  }

  private static String podStatus(JsonNode pod) {
    return Fields.terminating(pod) ? "Terminating" : pod.at("/status/phase").asText("Pending");
  }

  private static String nodeStatus(JsonNode node) {
    return (Fields.condition(node, "Ready") ? "Ready" : "NotReady")
        + (node.at("/spec/unschedulable").asBoolean() ? ",SchedulingDisabled" : "");
  }

  private static String images(JsonNode workload) {
    return workload
        .at("/spec/template/spec/containers")
        .valueStream()
        .map(container -> container.path("image").asText())
        .collect(Collectors.joining(","));
  }

  private static String age(JsonNode object) {
    Instant created = Instant.parse(object.at("/metadata/creationTimestamp").asText());
    Duration age = Duration.between(created, Instant.now());
    if (age.toMinutes() < 2) {
      return age.toSeconds() + "s";
    }
    return age.toHours() < 3 ? age.toMinutes() + "m" : age.toHours() + "h";
  }
}
