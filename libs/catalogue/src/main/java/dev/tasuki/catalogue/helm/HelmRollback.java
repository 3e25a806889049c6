package dev.tasuki.catalogue.helm;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.RunJob;
import java.time.Duration;

/**
 * {@code helm.rollback}: runs {@code helm rollback --wait} in a Job, which runs once even if the
 * worker fails. A Helm failure is reported in the result ({@code ok} is false). The release may
 * then be partly rolled back; {@code helm.history} shows its state.
 */
public final class HelmRollback {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("helm.rollback", Input.class, Output.class)
          .summary("Rolls a Helm release back to a revision by a Job, and waits until it is there.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(RunJob.CONTRACT.timing())
          .dryRun(Fidelity.FULL)
          .permissions(RunJob.CONTRACT.permissions())
          .approvalRestsOn(RunJob.CONTRACT.approvalFacts())
          .manual(
              "helm rollback ${input.release} ${input.revision} --namespace ${input.releaseNamespace} --wait --timeout ${input.within}")
          .build();

  private HelmRollback() {}

  public record Input(
      @SameAs(RunJob.Input.class) String image,
      @SameAs(RunJob.Input.class) String namespace,
      @SameAs(HelmHistory.Input.class) String serviceAccount,
      @SameAs(HelmHistory.Input.class) String release,
      @SameAs(HelmHistory.Input.class) String releaseNamespace,
      @Describe(value = "The revision to return to.", example = "6")
          @Targets
          @Bounds(min = "1", max = "1000000")
          long revision,
      @Describe(value = "How long it may take.", example = "10m")
          @Preset("10m")
          @Bounds(min = "30s", max = "2h")
          Duration within) {}

  @TypeName("helm.HelmRollback.Output")
  public record Output(
      @Describe(
              value = "helm succeeded: the release is at that revision's state.",
              example = "true")
          boolean ok,
      @Describe(
              value = "Why the Job ended otherwise; empty if it did not.",
              example = "BackoffLimitExceeded: Job has reached the specified backoff limit")
          @Bounds(max = "512")
          String reason,
      @Describe(value = "What helm wrote.", example = "Rollback was a success! Happy Helming!")
          @Bounds(max = "16384")
          String text,
      @SameAs(RunJob.Output.class) String job) {}
}
