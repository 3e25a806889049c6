package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.git.GitContracts;

/**
 * {@code argocd.restore-autosync}: re-enables auto-sync, regardless of who paused it. Other
 * settings are unchanged.
 */
public final class RestoreAutosync {
  /** Approval fact: what Argo CD would deploy. */
  public static final String REVISION = "revision";

  /** Approval fact: the objects that it would change, sorted. */
  public static final String DIFFERING = "differing";

  /** Approval fact: the digest of the Application's spec. */
  public static final String SETTINGS = "settings";

  public static final ActionContract<Input, GitContracts.Changed> CONTRACT =
      ActionContract.change("argocd.restore-autosync", Input.class, GitContracts.Changed.class)
          .summary("Switches a paused auto-sync on again, and shows what Argo CD will then change.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .permissions(Applications.PERMISSIONS)
          .approvalRestsOn(
              PauseAutosync.UID, REVISION, DIFFERING, SETTINGS, SyncApplication.CLUSTER)
          .manual(ResumeAutosync.CONTRACT.manual().toArray(String[]::new))
          .build();

  private RestoreAutosync() {}

  public record Input(
      @SameAs(SyncApplication.Input.class) String application,
      @SameAs(SyncApplication.Input.class) String namespace)
      implements NamedApplication {}
}
