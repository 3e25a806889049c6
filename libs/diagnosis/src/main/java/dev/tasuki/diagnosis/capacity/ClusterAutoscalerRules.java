package dev.tasuki.diagnosis.capacity;

import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Action;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Remedy;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the Cluster Autoscaler's status: YAML since its version 1.30, and prose before. */
record ClusterAutoscalerRules(ClusterObjects cluster, DiagnoseCapacity.Input asked) {
  private static final Pattern GROUP = Pattern.compile("(?m)^ *(?:- name|Name): +");
  private static final Pattern ERROR =
      Pattern.compile("(?s)errorMessage: (.*?)(?:\\s+lastProbeTime|$)");

  /** The name that EKS gives to the Auto Scaling group of a managed node group. */
  private static final Pattern MANAGED =
      Pattern.compile("^eks-(.+)-\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}$");

  Stream<Shortage> check() {
    return cluster
        .all("ConfigMap")
        .flatMap(status -> GROUP.splitAsStream(status.text("/data/status")).skip(1))
        .flatMap(group -> check(group.lines().findFirst().orElse("").strip(), group).stream());
  }

  private Optional<Shortage> check(String name, String status) {
    if (status.matches("(?s).*(status|ScaleUp): +Backoff.*")) {
      Text why =
          ApiFields.group(ERROR, status)
              .map(said -> Text.literal(Shortage.quoted(said.replaceAll("\\s+", " "))))
              .orElse(Text.of("capacity.no-event"));
      return Optional.of(
          new Shortage(
              Kind.LAUNCH_FAILS,
              name,
              Text.of("capacity.backoff", name, why),
              Text.of("capacity.backoff-advice", name)));
    }
    if (status.matches("(?s).*(status|Health): +Unhealthy.*")) {
      return Optional.of(
          new Shortage(
              Kind.NODES_DO_NOT_JOIN,
              name,
              Text.of("capacity.group-unhealthy", name),
              Text.of("capacity.group-unhealthy-advice")));
    }
    long size = number(status, "cloudProviderTarget");
    long most = number(status, "maxSize");
    Optional<String> managed = ApiFields.group(MANAGED, name);
    boolean meant =
        asked.pool().isEmpty()
            || asked.pool().equals(name)
            || managed.equals(Optional.of(asked.pool()));
    // A group whose minimum is its maximum is not meant to grow.
    if (!meant || size < most * 0.95 || most <= number(status, "minSize")) {
      return Optional.empty();
    }
    String raised = String.valueOf(Amounts.raised((double) most, asked.percent()));
    if (managed.isEmpty()) {
      return Optional.of(
          new Shortage(
              Kind.GROUP_MAXIMUM,
              name,
              Text.of("capacity.own-group-maximum", name, size, most),
              Text.of("capacity.own-group-maximum-advice", name, raised)));
    }
    String group = managed.get();
    return Optional.of(
        new Shortage(
            Kind.GROUP_MAXIMUM,
            group,
            Text.of("capacity.group-maximum", group, size, most),
            Text.of("capacity.group-maximum-advice"),
            new Remedy(Action.RAISE_GROUP_MAXIMUM, "", group, "", String.valueOf(most), raised)));
  }

  private static long number(String status, String field) {
    return ApiFields.group(Pattern.compile(field + "(?:: |=)(\\d{1,9})"), status)
        .map(Long::parseLong)
        .orElse(0L);
  }
}
