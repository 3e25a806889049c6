package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code argocd.terminate}: requests termination of the running operation. Argo CD stops it and its
 * hooks asynchronously; resources already synced are not rolled back.
 */
public final class TerminateOperation {
  /**
   * Approval fact: who asked for the latest operation, and when it began, whether it has ended or
   * not. Another one that began meanwhile is not broken off.
   */
  public static final String OPERATION = "operation";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("argocd.terminate", Input.class, Output.class)
          .summary("Asks Argo CD to break off the operation that is under way on an Application.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .rbac("argoproj.io", "applications", "get", "list", "patch")
          .rbac("argoproj.io", "applicationsets", "get")
          .approvalRestsOn(SyncApplication.UID, OPERATION, SyncApplication.CLUSTER)
          .manual("argocd app terminate-op ${input.namespace}/${input.application}")
          .build();

  private TerminateOperation() {}

  public record Input(
      @SameAs(SyncApplication.Input.class) String application,
      @SameAs(SyncApplication.Input.class) String namespace,
      @Describe(
              value =
                  "Ends only this sync, as `gitops.status` lists it under `blocking`; empty for whichever is under way.",
              example = "argocd/shop/2026-11-29T03:00:00Z/9f2c41d0")
          @Preset("")
          @Bounds(max = "600")
          String only)
      implements NamedApplication {}

  @TypeName("argocd.TerminateOperation.Output")
  public record Output(
      @Describe(
              value = "False if no operation was under way, or it was being broken off already.",
              example = "true")
          boolean changed,
      @Describe(
              value = "Where the operation stands now; empty if there never was one.",
              example = "Terminating")
          @Bounds(max = "32")
          String phase,
      @Describe(
              value = "Who asked for it, and when it began.",
              example = "aiko, 2026-11-29T03:00:00Z")
          @Bounds(max = "512")
          String operation) {}
}
