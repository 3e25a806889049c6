package dev.tasuki.catalogue.kubernetes.workload;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;
import java.util.Optional;

/** {@code kubernetes.workload-health}: what a wait for a healthy workload reads. */
public final class WorkloadHealth {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.workload-health", Input.class, Output.class)
          .summary("Says whether the pods of a workload serve, and what keeps one from that.")
          .onCluster()
          .rbac("", "pods", "get", "list")
          .rbac("", "pods/log", "get")
          .rbac("", "events", "list")
          .rbac("apps", "deployments", "get", "list")
          .rbac("apps", "statefulsets", "get", "list")
          .rbac("apps", "daemonsets", "get", "list")
          .rbac("apps", "replicasets", "get", "list")
          .rbac("apps", "controllerrevisions", "list")
          .manual("kubectl describe ${input.of} --namespace=${input.namespace}")
          .build();

  private WorkloadHealth() {}

  public record Input(
      @SameAs(InspectWorkload.Input.class) String namespace,
      @SameAs(InspectWorkload.Input.class) String of,
      @Describe(
              value = "When the wait began; only failures after that make it hopeless.",
              example = "2026-11-22T08:00:00Z")
          Optional<Instant> since) {}

  @TypeName("kubernetes.WorkloadHealth.Output")
  public record Output(
      @SameAs(InspectWorkload.Output.class) boolean done,
      @SameAs(InspectWorkload.Output.class) long desired,
      @SameAs(InspectWorkload.Output.class) long available,
      @Describe(
              value = "Pods that are not Ready, or have not run for long enough since a crash.",
              example = "1")
          long failing,
      @Describe(value = "A pod was evicted, or has ended, in the last minute.", example = "false")
          boolean evicted,
      @Describe(
              value =
                  "Pods of the present template keep crashing, cannot start, or keep being evicted; or somebody has reverted the change that this run made to it.",
              example = "false")
          boolean hopeless,
      @Describe(
              value = "How many pods are available, and what is wrong with the worst one.",
              example = "{ en: 3 of 3 available }")
          Words seen) {}

  /** One sentence in both languages. */
  @TypeName("kubernetes.WorkloadHealth.Words")
  public record Words(
      @Describe(value = "In English.", example = "3 of 3 available") @Bounds(max = "512") String en,
      @Describe(value = "In Japanese.", example = "3 個中 3 個が利用可能") @Bounds(max = "512")
          String ja) {}
}
