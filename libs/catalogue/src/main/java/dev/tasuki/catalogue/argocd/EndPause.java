package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * {@code argocd.end-pause}: the end of a pause of Tasuki that the approval of the pause has
 * covered. It changes nothing, and says why, if the Application has been changed or a sync would
 * change other objects.
 */
public final class EndPause {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("argocd.end-pause", Input.class, Output.class)
          .summary(
              "Switches auto-sync on again as it was before a run paused it, if a sync would change nothing unforeseen.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .needsNoUndo("It restores what the team had set.")
          .permissions(Applications.PERMISSIONS)
          .approvalRestsOn(PauseAutosync.UID, SyncApplication.CLUSTER)
          .manual(ResumeAutosync.CONTRACT.manual().toArray(String[]::new))
          .build();

  private EndPause() {}

  public record Input(
      @SameAs(SyncApplication.Input.class) String application,
      @SameAs(SyncApplication.Input.class) String namespace,
      @Describe(
              value = "The revision that Argo CD must have compared the cluster with.",
              example = "4f2d1c0")
          @Bounds(max = "128")
          String revision,
      @Describe(value = "The only objects that a sync may change.", example = "[ Deployment/api ]")
          @Preset("[]")
          @Bounds(max = "201")
          List<String> objects,
      @Describe(
              value =
                  "The digest of sources that were rendered without the fault, from `argocd.pause-status`. They may differ from those at the pause.",
              example = "sha256:9f2c")
          @Preset("")
          @Bounds(max = "80")
          String sources)
      implements NamedApplication {
    public Input {
      objects = List.copyOf(objects);
    }
  }

  @TypeName("argocd.EndPause.Output")
  public record Output(
      @Describe(value = "Auto-sync is on now.", example = "true") boolean on,
      @Describe(
              value = "Why it needs an approval; empty if it is on.",
              example = "{ en: A sync would also change Deployment/web. }")
          @BothLanguages
          Text because) {}
}
