package dev.tasuki.catalogue.kubernetes.workload;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;

/**
 * {@code kubernetes.copy-job}: as {@link StartCronJob}, but from a failed Job that has no owner.
 */
public final class CopyJob {
  public static final ActionContract<Input, StartCronJob.Output> CONTRACT =
      ActionContract.change("kubernetes.copy-job", Input.class, StartCronJob.Output.class)
          .summary("Starts a copy of a Job that has failed, unless a Job has that name.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .dryRun(Fidelity.FULL)
          .rbac("batch", "jobs", "get", "create")
          .approvalRestsOn(StartCronJob.UID, StartCronJob.TEMPLATE)
          .manual("kubectl create --namespace=${input.namespace} --filename=MANIFEST_OF_THE_JOB")
          .build();

  private CopyJob() {}

  public record Input(
      @SameAs(Rollout.Input.class) String namespace,
      @Describe(value = "Name of the Job that has failed.", example = "migrate")
          @Targets
          @Bounds(pattern = Patterns.NAME)
          String failed,
      @SameAs(StartCronJob.Input.class) String job) {}
}
