package dev.tasuki.runbook.trigger;

import static dev.tasuki.runbook.trigger.AlertedKubernetesObject.firstOf;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** What an alert is about, in the same fields for all sources: {@code alert.object}. */
public final class AlertObject {
  /** The label of an alarm that is in another account than its metric. */
  public static final String ALARM_ACCOUNT = "alarmAccount";

  /** Field → the label that is usual for it, where that has another name. */
  private static final Map<String, String> LABELS =
      Map.of(
          "nodeName",
          "node",
          "url",
          "instance",
          "workload",
          "pod",
          "service",
          "destination_service_name",
          "job",
          "job_name",
          "claim",
          "persistentvolumeclaim",
          "autoscaler",
          "horizontalpodautoscaler",
          "budget",
          "poddisruptionbudget",
          "application",
          "name",
          "certificate",
          "name");

  private AlertObject() {}

  /** A field that the alert does not give is absent. Only {@code kind} is always there. */
  public static SortedMap<String, String> of(
      String source, Map<String, String> labels, AlertPlace place) {
    SortedMap<String, String> object = new TreeMap<>();
    BiConsumer<String, String> field =
        (name, value) -> {
          if (!value.isEmpty()) {
            object.putIfAbsent(name, value);
          }
        };
    field.accept("cluster", firstOf(place.cluster(), place.account()));
    field.accept("account", firstOf(place.account(), place.cluster()));
    field.accept("region", place.region());
    Optional<AlertFailure> failure = AlertFailure.of(source, labels);
    boolean ofCloudWatch = source.equals("cloudwatch");
    // Lambda and others have dimensions such as Service and Namespace too.
    String kind =
        ofCloudWatch && place.cluster().isEmpty()
            ? ""
            : new AlertedKubernetesObject(source, labels, failure, field).read();
    Optional<AwsObject> resource = AwsObject.of(source, labels, place);
    resource.ifPresent(one -> {
      field.accept("resource", one.id());
      field.accept("resourceType", one.type());
      field.accept("node", one.type().equals("instance") ? one.id() : "");
    });
    if (ofCloudWatch && !labels.containsKey(ALARM_ACCOUNT)) {
      field.accept("alarm", labels.getOrDefault("alertname", ""));
    }
    field.accept(
        "service",
        kind.equals("monitoring") ? "monitoring" : new ObjectLabels(source, labels).own("service"));
    if (kind.isEmpty() && ofCloudWatch && !place.cluster().isEmpty()) {
      kind = object.containsKey("node") ? "node" : "cluster";
    }
    // An exporter of CloudWatch's metrics has a namespace and a pod of its own.
    boolean exported =
        resource.filter(_ -> !ofCloudWatch && !source.equals("guardduty")).isPresent();
    object.put(
        "kind",
        exported || (kind.isEmpty() && resource.isPresent()) ? "aws" : firstOf(kind, "unknown"));
    return object;
  }

  /** The label that an alert needs to have this field. */
  public static String labelOf(String field) {
    return LABELS.getOrDefault(field, field);
  }
}
