package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.object.Kinds;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accessors shared by the workload handlers. */
final class Workloads {
  /** The field that a restart changes, as a JSON pointer. */
  static final String RESTART_STAMP =
      "/spec/template/metadata/annotations/" + Rollout.RESTARTED_BY.replace("/", "~1");

  private Workloads() {}

  static ObjectPlace place(String action, String kind, String namespace, String name) {
    return ObjectPlace.of(Kinds.known(action, kind), namespace, name);
  }

  /** How many pods it wants. */
  static long wanted(GenericKubernetesResource workload) {
    return Kind.DAEMON_SET.word().equals(workload.getKind())
        ? Tree.number(workload, "status", "desiredNumberScheduled")
        : Tree.at(workload, "spec", "replicas").map(replicas -> Tree.number(replicas)).orElse(1L);
  }

  static SortedMap<String, Object> template(GenericKubernetesResource workload) {
    return Tree.map(workload, "spec", "template");
  }

  static String selector(GenericKubernetesResource workload) {
    Object selector = Tree.map(workload, "spec", "selector");
    return Stream.concat(
            Tree.map(selector, "matchLabels").entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue()),
            Tree.maps(selector, "matchExpressions").stream().map(Workloads::expression))
        .collect(Collectors.joining(","));
  }

  private static String expression(SortedMap<String, Object> expression) {
    String key = Tree.text(expression, "key");
    String values = String.join(",", Tree.texts(expression, "values"));
    return switch (Tree.text(expression, "operator")) {
      case "In" -> "%s in (%s)".formatted(key, values);
      case "NotIn" -> "%s notin (%s)".formatted(key, values);
      case "Exists" -> key;
      case "DoesNotExist" -> "!" + key;
      case String other ->
          throw new RunbookException(
              RunbookError.TARGET_INVALID, Text.of("selector.operator", AnswerLimits.text(other)));
    };
  }

  /** How many pods a rollout may stop at once. A Deployment rounds down, the others up. */
  static long unavailable(GenericKubernetesResource workload) {
    boolean deployment = workload.getKind().equals("Deployment");
    Object strategy = Tree.map(workload, "spec", deployment ? "strategy" : "updateStrategy");
    if (Tree.text(strategy, "type").equals("Recreate")) {
      return Workloads.wanted(workload);
    }
    String most = Tree.text(strategy, "rollingUpdate", "maxUnavailable");
    if (!most.endsWith("%")) {
      return most.isEmpty() ? 1 : Long.parseLong(most);
    }
    long hundredths = Workloads.wanted(workload) * Long.parseLong(most.replace("%", ""));
    return deployment ? hundredths / 100 : Math.ceilDiv(hundredths, 100);
  }

  /** {@code RollingUpdate}, {@code Recreate} or {@code OnDelete}. */
  static String strategy(GenericKubernetesResource workload) {
    return Tree.text(workload, "spec", "strategy", "type")
        + Tree.text(workload, "spec", "updateStrategy", "type");
  }

  /** Whether it is a Deployment that can start a fresh pod before it stops an old one. */
  static boolean surges(GenericKubernetesResource workload) {
    return Tree.text(workload, "spec", "strategy", "rollingUpdate", "maxSurge")
        .matches("0*[1-9][0-9]*%?");
  }

  /** A pattern for the names that the API server generates for the pods of this owner. */
  static String generated(String owner) {
    String prefix = owner + "-";
    return Pattern.quote(prefix.substring(0, Math.min(prefix.length(), 58))) + "[a-z0-9]{5}";
  }

  /** How its pods are replaced when its template changes. */
  static Text manner(GenericKubernetesResource workload) {
    return switch (strategy(workload)) {
      case "OnDelete" -> Text.of("strategy.on-delete");
      case "Recreate" -> Text.of("strategy.recreate");
      default -> Text.of("strategy.rolling");
    };
  }
}
