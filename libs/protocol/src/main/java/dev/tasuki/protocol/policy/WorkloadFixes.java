package dev.tasuki.protocol.policy;

import java.util.List;

/**
 * The runbooks that fix workloads, which {@code tasuki allow} and the chart's {@code trial.allow}
 * take under one name. Both write the ids into the policy. The chart does so at each upgrade, so a
 * set with more rights needs a new name.
 */
public final class WorkloadFixes {
  public static final String NAME = "workload-fixes";

  public static final List<String> RUNBOOKS =
      List.of(
          "argocd-autosync-restore",
          "argocd-sync-recover",
          "batch-rerun",
          "gitops-fix",
          "image-pull-recover",
          "network-policy-restore",
          "pod-crashloop-recover",
          "pod-oom-eviction-recover",
          "pod-pending-resolve",
          "release-rollback",
          "volume-capacity-iops-recover",
          "workload-diagnose");

  private WorkloadFixes() {}
}
