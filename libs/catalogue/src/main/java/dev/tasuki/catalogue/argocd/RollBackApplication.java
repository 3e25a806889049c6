package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import java.time.Duration;

/**
 * {@code argocd.rollback}: brings back what an Application had deployed before, revision and source
 * as its history has them, and waits until it is there.
 *
 * <p>{@code TARGET_INVALID} while automated sync is on, which would bring the new release back at
 * once: {@code argocd.pause-autosync} stands before it. Otherwise as {@code argocd.sync}.
 */
public final class RollBackApplication {
  /** Approval fact: the revision that the history has under this id. */
  public static final String REVISION = "revision";

  public static final ActionContract<Input, OperationEnd> CONTRACT =
      ActionContract.change("argocd.rollback", Input.class, OperationEnd.class)
          .summary(
              "Has Argo CD bring back what an Application had deployed before and waits until it has.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(Applications.OF_AN_OPERATION)
          .permissions(Applications.PERMISSIONS)
          .approvalRestsOn(
              SyncApplication.UID, REVISION, SyncApplication.SOURCE, SyncApplication.CLUSTER)
          .manual(
              "argocd app rollback ${input.namespace}/${input.application} ${input.id}"
                  + " --prune=${input.prune}")
          .build();

  private RollBackApplication() {}

  public record Input(
      @SameAs(SyncApplication.Input.class) String application,
      @SameAs(SyncApplication.Input.class) String namespace,
      @Describe(
              value =
                  "Which deployment to bring back: the `id` of an entry of the Application's"
                      + " `status.history`.",
              example = "11")
          @Targets
          @Bounds(min = "0", max = "1000000000")
          long id,
      @Describe(value = "Also delete what that revision does not have.", example = "false")
          @Preset("false")
          boolean prune,
      @SameAs(SyncApplication.Input.class) Duration within)
      implements NamedApplication {}
}
