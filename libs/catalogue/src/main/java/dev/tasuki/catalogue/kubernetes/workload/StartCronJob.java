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
import dev.tasuki.catalogue.TypeName;

/**
 * {@code kubernetes.start-cronjob}: makes one Job from the template of a CronJob, and does not wait
 * for it. The Job stays for a week after its end, so that its name keeps a second one from being
 * made.
 */
public final class StartCronJob {
  /** Approval fact: the UID of the CronJob. */
  public static final String UID = "uid";

  /** Approval fact: a digest of its template of Jobs. */
  public static final String TEMPLATE = "template";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.start-cronjob", Input.class, Output.class)
          .summary("Starts one Job from the template of a CronJob, unless one has that name.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .dryRun(Fidelity.FULL)
          .rbac("batch", "cronjobs", "get")
          .rbac("batch", "jobs", "get", "create")
          .approvalRestsOn(UID, TEMPLATE)
          .manual(
              "kubectl create job ${input.job} --namespace=${input.namespace} --from=cronjob/${input.cronJob}")
          .build();

  private StartCronJob() {}

  public record Input(
      @SameAs(Rollout.Input.class) String namespace,
      @Describe(value = "Name of the CronJob.", example = "billing")
          @Targets
          @Bounds(pattern = Patterns.NAME)
          String cronJob,
      @Describe(value = "Name of the new Job.", example = "billing-29412345-rerun")
          @Targets
          @Bounds(pattern = "[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?")
          String job) {}

  @TypeName("kubernetes.StartCronJob.Output")
  public record Output(
      @Describe(value = "False if somebody else had made a Job of this name.", example = "true")
          boolean changed,
      @Describe(value = "UID of the Job.", example = Patterns.UID_EXAMPLE) @Bounds(max = "64")
          String uid) {}
}
