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
 * {@code argocd.pause-autosync}: sets {@code syncPolicy.automated.enabled: false}; prune and
 * self-heal settings stay. One that does not sync by itself is reported as unchanged. {@code
 * TARGET_INVALID} where Argo CD is too old to know {@code enabled}, and would go on, or where an
 * ApplicationSet or a parent would switch it on again.
 */
public final class PauseAutosync {
  /** Annotation that names the run that paused an Application. */
  public static final String OWNER_ANNOTATION = "tasuki.dev/autosync-paused-by";

  /**
   * Annotation with the revision at the pause, the digest of the spec, and what {@code enabled}
   * was, if anything.
   */
  public static final String BEFORE_ANNOTATION = "tasuki.dev/autosync-before";

  /** Approval fact: UID of the Application. */
  public static final String UID = "uid";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("argocd.pause-autosync", Input.class, Output.class)
          .summary(
              "Keeps Argo CD from bringing an Application back to what Git says, and notes which run did it.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .undoneBy("argocd.resume-autosync", "application", "namespace")
          .dryRun(Fidelity.FULL)
          .rbac("argoproj.io", "applications", "get", "patch")
          .rbac("argoproj.io", "applicationsets", "get")
          .approvalRestsOn(UID, SyncApplication.CLUSTER)
          .manual(
              "kubectl patch application ${input.application} --namespace=${input.namespace} --type=merge --patch='{\"spec\":{\"syncPolicy\":{\"automated\":{\"enabled\":false}}}}'")
          .build();

  private PauseAutosync() {}

  public record Input(
      @SameAs(SyncApplication.Input.class) String application,
      @SameAs(SyncApplication.Input.class) String namespace)
      implements NamedApplication {}

  @TypeName("argocd.PauseAutosync.Output")
  public record Output(
      @Describe(
              value =
                  "False if it did not sync by itself; true also if a lost attempt of this run paused"
                      + " it.",
              example = "true")
          boolean changed,
      @Describe(value = "The revision it is synced to.", example = "4f2d1c0") @Bounds(max = "128")
          String revision) {}
}
