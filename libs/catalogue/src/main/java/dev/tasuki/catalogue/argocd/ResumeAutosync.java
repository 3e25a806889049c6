package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code argocd.resume-autosync}: re-enables auto-sync only if this run paused it. Argo CD then
 * restores the state in Git.
 */
public final class ResumeAutosync {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("argocd.resume-autosync", Input.class, Output.class)
          .summary(
              "Lets Argo CD sync an Application again that this run has paused; leaves every other alone.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .undoneBy("argocd.pause-autosync", "application", "namespace")
          .dryRun(Fidelity.FULL)
          .rbac("argoproj.io", "applications", "get", "patch")
          .approvalRestsOn(PauseAutosync.UID, SyncApplication.CLUSTER)
          .manual(
              "kubectl patch application ${input.application} --namespace=${input.namespace} --type=merge --patch='{\"spec\":{\"syncPolicy\":{\"automated\":{\"enabled\":null}}}}'")
          .build();

  private ResumeAutosync() {}

  public record Input(
      @SameAs(SyncApplication.Input.class) String application,
      @SameAs(SyncApplication.Input.class) String namespace)
      implements NamedApplication {}

  @TypeName("argocd.ResumeAutosync.Output")
  public record Output(
      @Describe(value = "False if nothing was to be taken back.", example = "true") boolean changed,
      @Describe(
              value = "Why nothing was changed; empty if something was.",
              example = "the Application is gone")
          @Bounds(max = "512")
          String because) {}
}
