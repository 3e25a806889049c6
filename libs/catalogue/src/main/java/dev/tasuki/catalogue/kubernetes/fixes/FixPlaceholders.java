package dev.tasuki.catalogue.kubernetes.fixes;

import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values that a row can pass to its runbook, such as <code>${cause.namespace}</code>. */
public final class FixPlaceholders {
  public static final List<String> NAMES =
      List.of(
          "cause.kind",
          "cause.namespace",
          "cause.object",
          "cause.name",
          "cause.workload",
          "cause.pod",
          "cause.container",
          "cause.node",
          "diagnosed.namespace",
          "diagnosed.workload",
          "application.name",
          "application.namespace");

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");

  private final Map<String, String> values = new TreeMap<>();

  FixPlaceholders(String namespace, String object, Optional<TraceFault.Output> trace) {
    values.put("cause.namespace", namespace);
    values.put("cause.object", object);
    values.put("cause.name", object.substring(object.indexOf('/') + 1));
    trace
        .map(TraceFault.Output::deployer)
        .filter(deployer -> deployer.kind().equals("Application"))
        .ifPresent(application -> {
          values.put("application.name", application.name());
          values.put("application.namespace", application.namespace());
        });
  }

  FixPlaceholders diagnosed(String namespace, String workload) {
    values.put("diagnosed.namespace", namespace);
    values.put("diagnosed.workload", workload);
    return this;
  }

  FixPlaceholders of(Cause cause) {
    values.put("cause.kind", Json.convert(cause.kind(), String.class));
    values.put("cause.workload", cause.workload());
    values.put("cause.pod", cause.pod());
    values.put("cause.container", cause.container());
    if (cause.kind() == CauseKind.NOISY_NEIGHBOUR) {
      values.put("cause.node", cause.reason());
    } else if (cause.object().startsWith("Node/")) {
      values.put("cause.node", cause.object().substring("Node/".length()));
    }
    if (cause.managedBy().tool().equals("argocd")) {
      values.putIfAbsent("application.name", cause.managedBy().name());
      values.putIfAbsent("application.namespace", cause.managedBy().namespace());
    }
    return this;
  }

  /** The names that a parameter's value refers to, known or not. */
  public static List<String> in(String template) {
    return PLACEHOLDER.matcher(template).results().map(found -> found.group(1).strip()).toList();
  }

  String value(String name) {
    return values.getOrDefault(name, "");
  }

  /** Fills the parameters in, and leaves out those that refer to an empty value. */
  Map<String, String> fill(Map<String, String> templates) {
    Map<String, String> filled = new TreeMap<>(templates);
    filled
        .values()
        .removeIf(template -> in(template).stream().map(this::value).anyMatch(String::isEmpty));
    filled.replaceAll((_, template) ->
        PLACEHOLDER
            .matcher(template)
            .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1).strip()))));
    return filled;
  }
}
