package dev.tasuki.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A namespace that a test writes in YAML, in which {@code AGO_5M} is a time five minutes ago. */
final class WrittenCluster {
  private static final Instant NOW = Instant.parse("2026-12-01T03:00:00Z");
  private static final Pattern AGO = Pattern.compile("AGO_([0-9]+[SMH])");

  private final Map<String, ObjectNode> objects = new LinkedHashMap<>();
  private final Map<String, String> lines = new HashMap<>();
  private String denied = "";

  WrittenCluster() {
    with("Node/a", "status: {conditions: [{type: Ready, status: 'True'}]}");
  }

  /** Adds an object, or merges these fields into it. */
  @SuppressWarnings("AnnotateFormatMethod")
  WrittenCluster with(String id, String fields, Object... values) {
    String[] parts = id.split("/", 2);
    String namespace = parts[0].matches("Node|.*Class\\..*") ? "" : "shop";
    merge(
        objects.computeIfAbsent(
            id,
            _ ->
                yaml(
                    "kind: %s, metadata: {namespace: '%s', name: %s, creationTimestamp: AGO_90H}"
                        .formatted(parts[0], namespace, parts[1]))),
        yaml(fields.formatted(values)));
    return this;
  }

  WrittenCluster owned(String id, String owner) {
    return with(
        id,
        "metadata: {ownerReferences: [{kind: %s, name: %s, controller: true}]}",
        (Object[]) owner.split("/", 2));
  }

  WrittenCluster event(String about, String type, String age, String message) {
    String[] parts = about.split("/", 2);
    return with(
        "Event/e" + objects.size(),
        "type: %s, lastTimestamp: AGO_%s, message: '%s', involvedObject: {kind: %s, name: %s}",
        type,
        age,
        message,
        parts[0],
        parts[1]);
  }

  /** A Deployment without replicas. */
  WrittenCluster idle(String name, String spec) {
    return with(
            "Deployment/" + name,
            "spec: {replicas: 0, selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, image: %1$s}]}}}",
            name)
        .with("Deployment/" + name, "spec: {template: {spec: {%s}}}", spec);
  }

  /** A Deployment with a ReplicaSet and a Ready pod of the same name. */
  WrittenCluster running(String name, String spec) {
    idle(name, spec)
        .with("Deployment/" + name, "spec: {replicas: 1}, status: {availableReplicas: 1}");
    JsonNode template =
        Objects.requireNonNull(objects.get("Deployment/" + name)).at("/spec/template");
    return owned("ReplicaSet/" + name, "Deployment/" + name)
        .with(
            "ReplicaSet/" + name,
            "spec: {replicas: 1, template: %s}, status: {availableReplicas: 1}",
            template)
        .owned("Pod/" + name, "ReplicaSet/" + name)
        .with(
            "Pod/" + name,
            "metadata: %s, spec: %s",
            template.path("metadata"),
            template.path("spec"))
        .with(
            "Pod/" + name,
            """
            spec: {nodeName: a}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}],
            containerStatuses: [{name: main, ready: true, state: {running: {startedAt: AGO_90H}}}]}\
            """);
  }

  WrittenCluster crashing(String name) {
    return with("Deployment/" + name, "status: {availableReplicas: 0}")
        .with("ReplicaSet/" + name, "status: {availableReplicas: 0}")
        .with(
            "Pod/" + name,
            """
            status: {conditions: [], containerStatuses: [{name: main, restartCount: 5,
            state: {waiting: {reason: CrashLoopBackOff}},
            lastState: {terminated: {exitCode: 1, startedAt: AGO_9S, finishedAt: AGO_0S}}}]}\
            """);
  }

  WrittenCluster service(String name) {
    return with(
        "Service/" + name,
        "spec: {type: ClusterIP, selector: {app: %s}, ports: [{port: 80}]}",
        name);
  }

  /** The pod's container {@code main} has just logged this three times. */
  WrittenCluster logging(String pod, String line) {
    lines.put(pod, line);
    return this;
  }

  WrittenCluster denying(String key) {
    denied = key;
    return this;
  }

  /** Every read that the diagnosis asks for counts as answered. */
  Snapshot snapshot(String of) {
    Map<String, List<LogEvent>> logs = new HashMap<>();
    lines.forEach((pod, line) ->
        logs.put(
            "shop/Pod/" + pod + "/main/log",
            Collections.nCopies(3, Recordings.unparsed(NOW, line))));
    Diagnose.Input asked = new Diagnose.Input("shop", of, Duration.ofHours(2));
    List<ApiObject> all = objects.values().stream().map(ApiObject::new).toList();
    List<String> answered =
        Reads.next(new Snapshot(NOW, asked, all, logs, List.of(), List.of())).stream()
            .map(Read::key)
            .filter(key -> !key.equals(denied) && !key.startsWith("Namespace/"))
            .toList();
    return new Snapshot(NOW, asked, all, logs, answered, List.of());
  }

  List<String> causes(String of) {
    return Recordings.causes(snapshot(of));
  }

  String finding(String of) {
    return Diagnoser.of(snapshot(of)).finding().english();
  }

  private static ObjectNode yaml(String fields) {
    String timed =
        AGO.matcher(fields)
            .replaceAll(ago -> "'" + NOW.minus(Duration.parse("PT" + ago.group(1))) + "'");
    return Json.mapper()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString("{" + timed + "}"));
  }

  private static void merge(ObjectNode into, ObjectNode fields) {
    for (Map.Entry<String, JsonNode> field : fields.properties()) {
      if (into.path(field.getKey()) instanceof ObjectNode old
          && field.getValue() instanceof ObjectNode more) {
        merge(old, more);
      } else {
        into.set(field.getKey(), field.getValue());
      }
    }
  }
}
