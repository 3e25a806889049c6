package dev.tasuki.catalogue.kubernetes.fixes;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The route from a cause to its runbook: which fixes each cause can have, and which runbook makes
 * each fix. Neither switch has a default, so a new kind does not compile without its row.
 */
public final class FixTable {
  private static final String NAMESPACE = "${cause.namespace}";
  private static final String OBJECT = "${cause.object}";
  private static final String NAME = "${cause.name}";
  private static final String ARGO = "${application.namespace}";

  private static final FixRow IN_CLUSTER =
      FixRow.to(
          FixRow.IN_CLUSTER,
          Map.of("namespace", "${diagnosed.namespace}", "workload", "${diagnosed.workload}"));
  private static final FixRow UNMANAGED = IN_CLUSTER.under(Reverter.NONE);
  private static final FixRow IN_GIT =
      FixRow.to(
              FixRow.IN_GIT,
              Map.of(
                  "namespace",
                  "${diagnosed.namespace}",
                  "workload",
                  "${diagnosed.workload}",
                  "only",
                  OBJECT))
          .under(Reverter.GIT, Reverter.GIT_UNREAD);
  private static final FixRow SYNC =
      FixRow.to(
              "argocd-sync-recover",
              Map.of("application", "${application.name}", "namespace", ARGO))
          .under(Reverter.GIT_CORRECTED);
  private static final FixRow EARLIER_SYNC =
      FixRow.to(
              "release-rollback",
              Map.of(
                  "namespace",
                  NAMESPACE,
                  "workload",
                  "Application/${application.name}",
                  "argoNamespace",
                  ARGO))
          .under(Reverter.PAUSABLE_WITH_GOOD_SYNC);

  /** The block {@code field-restore} has a step for each of these kinds. */
  private static final FixRow FIELD =
      UNMANAGED.of(
          "ConfigMap",
          "Deployment",
          "HorizontalPodAutoscaler",
          "Ingress",
          "Namespace",
          "NetworkPolicy",
          "ResourceQuota",
          "Role",
          "Service",
          "StatefulSet");

  private FixTable() {}

  /** The fixes that a cause can have. The diagnosis proposes at most one of them. */
  public static List<FixKind> fixes(CauseKind cause) {
    return switch (cause) {
      case MEMORY_LIMIT, MEMORY_INJECTED -> List.of(FixKind.ROLL_BACK, FixKind.RAISE_MEMORY);
      case CPU_THROTTLED -> List.of(FixKind.ROLL_BACK, FixKind.RAISE_CPU);
      case QUOTA -> List.of(FixKind.ROLL_BACK, FixKind.RAISE_QUOTA, FixKind.SET_FIELD);
      case CRASH, CONFIG_STALE -> List.of(FixKind.ROLL_BACK, FixKind.RESTART);
      case CONFIG_CHANGED -> List.of(FixKind.ROLL_BACK, FixKind.SET_FIELD, FixKind.RESTORE_CONFIG);
      case SLOW -> List.of(FixKind.ROLL_BACK, FixKind.SET_FIELD, FixKind.RESTART);
      case NETWORK_POLICY -> List.of(FixKind.ROLL_BACK, FixKind.SET_FIELD, FixKind.DELETE_POLICY);
      case WEBHOOK -> List.of(FixKind.ROLL_BACK, FixKind.BYPASS_WEBHOOK, FixKind.RESTART_WEBHOOK);
      case IMAGE_MISSING -> List.of(FixKind.ROLL_BACK, FixKind.PIN_IMAGE);
      case EVICTED -> List.of(FixKind.ROLL_BACK, FixKind.CLEAR_EVICTED);
      case JOB_DEADLINE, JOB_FAILED -> List.of(FixKind.ROLL_BACK, FixKind.RERUN);
      case VOLUME -> List.of(FixKind.ROLL_BACK, FixKind.GROW_VOLUME);
      case VOLUME_FILLING -> List.of(FixKind.GROW_VOLUME);
      case NODE_CORDONED -> List.of(FixKind.ROLL_BACK, FixKind.UNCORDON);
      case NODE_TAINTED -> List.of(FixKind.ROLL_BACK, FixKind.REMOVE_TAINT);
      case NODE_DOWN -> List.of(FixKind.REPLACE_NODE);
      case NODE_PRESSURE, NODE_SLOW -> List.of(FixKind.RETIRE_NODE);
      case NOISY_NEIGHBOUR -> List.of(FixKind.RELIEVE_NODE);
      case API_FORBIDDEN,
          AUTOSCALER,
          AUTOSCALER_AT_MAXIMUM,
          CONFIG_MISSING,
          DISRUPTION_BUDGET,
          DNS_CONFIG,
          DNS_DOWN,
          DNS_POLICY,
          HOST_PORT,
          INGRESS,
          JOB_SUSPENDED,
          POD_AFFINITY,
          POD_SECURITY,
          ROLLOUT_PAUSED,
          ROLLOUT_STRATEGY,
          SCALED_TO_ZERO,
          SERVICE_PROTOCOL,
          SERVICE_SELECTOR,
          SERVICE_TARGET_PORT,
          SERVICE_TRAFFIC_POLICY,
          TRAFFIC,
          VOLUME_CONFLICT,
          WRONG_ADDRESS ->
          List.of(FixKind.ROLL_BACK, FixKind.SET_FIELD);
      case CERTIFICATE,
          CLAIM_MISSING,
          CLAIM_UNBOUND,
          COMMAND,
          CONFIGURATION,
          CONNECTION_LIMIT,
          CREATION_REFUSED,
          CREDENTIALS,
          CRONJOB,
          DATABASE,
          DEPENDENCY,
          ERRORS,
          EVICTED_OWN_LIMIT,
          FARGATE_PROFILE,
          IMAGE_DENIED,
          IMAGE_NOT_PULLED,
          IMAGE_PLATFORM,
          IMAGE_THROTTLED,
          IMAGE_UNREACHABLE,
          INIT_HANGS,
          JOB_RUNNING,
          JOB_SIDECAR,
          LIVENESS_PROBE,
          MEMORY_LEAK,
          MOUNT,
          NODE_COMING,
          NODE_LOCAL,
          NODE_POOL,
          NODE_SELECTOR,
          NO_ROOM,
          POD_ADDRESSES,
          PORT_CONFLICT,
          PREEMPTED,
          PROGRAM,
          READINESS_GATE,
          READINESS_PROBE,
          RELEASE,
          REQUEST,
          REQUEST_TOO_LARGE,
          SERVER,
          SERVICE_MISSING,
          SHARED_MEMORY,
          START_BLOCKED,
          UNAVAILABLE,
          UNSCHEDULABLE,
          ZONE_SLOW ->
          List.of(FixKind.ROLL_BACK);
      case FINALIZER -> List.of();
    };
  }

  /** The runbooks that make a fix. The first row that matches applies. */
  public static List<FixRow> rows(FixKind fix) {
    return switch (fix) {
      case ROLL_BACK ->
          List.of(UNMANAGED.ofWorkloads(), IN_GIT, SYNC, despiteController("release-rollback"));
      case RAISE_MEMORY ->
          List.of(
              UNMANAGED.ofWorkloads(), IN_GIT, SYNC, despiteController("pod-oom-eviction-recover"));
      case RAISE_CPU -> List.of(UNMANAGED.ofWorkloads(), IN_GIT, SYNC);
      case RAISE_QUOTA -> List.of(UNMANAGED, IN_GIT, SYNC);
      case SET_FIELD -> List.of(FIELD, IN_GIT, SYNC, EARLIER_SYNC);
      case RESTORE_CONFIG -> List.of(IN_GIT.of("ConfigMap"), SYNC.of("ConfigMap"));
      case RESTART -> List.of(IN_CLUSTER.ofWorkloads());
      case UNCORDON, REMOVE_TAINT -> List.of(UNMANAGED);
      case PIN_IMAGE ->
          List.of(onWorkload("image-pull-recover").of("Deployment").under(Reverter.NONE));
      case CLEAR_EVICTED -> List.of(onWorkload("pod-oom-eviction-recover").ofWorkloads());
      case REPLACE_NODE -> List.of(FixRow.to("node-replace", Map.of("node", NAME)).of("Node"));
      case RETIRE_NODE -> List.of(FixRow.to("node-retire", Map.of("node", NAME)).of("Node"));
      case RELIEVE_NODE ->
          List.of(
              FixRow.to("node-load-relieve", Map.of("node", "${cause.node}", "resource", "cpu")));
      case GROW_VOLUME ->
          List.of(
              FixRow.to("volume-capacity-iops-recover", Map.of("volume", NAMESPACE + "/" + NAME)));
      case BYPASS_WEBHOOK ->
          List.of(FixRow.to("admission-webhook-bypass", Map.of("bypass", "true")));
      case RESTART_WEBHOOK ->
          List.of(FixRow.to("admission-webhook-bypass", Map.of("bypass", "false")));
      case DELETE_POLICY ->
          List.of(
              FixRow.to(
                      "network-policy-restore",
                      Map.of("namespace", NAMESPACE, "policy", NAME, "delete", "true"))
                  .of("NetworkPolicy")
                  .under(Reverter.NONE));
      case RERUN -> List.of(FixRow.to("batch-rerun", Map.of("namespace", NAMESPACE, "job", NAME)));
    };
  }

  private static FixRow onWorkload(String runbook) {
    return FixRow.to(runbook, Map.of("namespace", NAMESPACE, "workload", OBJECT));
  }

  private static FixRow despiteController(String runbook) {
    return FixRow.to(
            runbook, Map.of("namespace", NAMESPACE, "workload", OBJECT, "argoNamespace", ARGO))
        .ofWorkloads()
        .under(Reverter.PAUSABLE, Reverter.PAUSABLE_WITH_GOOD_SYNC, Reverter.IDLE);
  }

  public static Optional<FixKind> fix(Cause cause) {
    return fixes(cause.kind()).stream().filter(fix -> fix.isProposedBy(cause)).findFirst();
  }

  public static Optional<FixRow> row(FixKind fix, String object, Reverter reverter) {
    return rows(fix).stream().filter(row -> row.matches(object, reverter)).findFirst();
  }

  /** The sorted ids of the runbooks that the table names. */
  public static List<String> runbooks() {
    return Stream.of(FixKind.values())
        .flatMap(fix -> rows(fix).stream())
        .map(FixRow::runbook)
        .distinct()
        .sorted()
        .toList();
  }
}
