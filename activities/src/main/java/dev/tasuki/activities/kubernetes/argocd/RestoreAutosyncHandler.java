package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.catalogue.argocd.RestoreAutosync;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Ends any pause of an auto-sync, on the condition that Argo CD would deploy what was approved. */
public record RestoreAutosyncHandler(KubernetesClients clients)
    implements ApplicationHandler<RestoreAutosync.Input, GitContracts.Changed> {
  @Override
  public Prepared<GitContracts.Changed> prepare(
      RestoreAutosync.Input input, Attempt attempt, OneObject place) {
    ArgoApplication read = new ArgoApplication(place.getToChange(contract().name()));
    AutosyncPause pause = new AutosyncPause(read);
    if (!pause.isInForce()) {
      Text why = pause.isOver() ? Text.of("argocd.syncing") : Text.of("argocd.unautomated");
      return Prepared.nothing(
          Resumed.facts(attempt.call(), PauseAutosync.UID, read.uid()),
          List.of(Text.of("argocd.left", input.application(), why)),
          new GitContracts.Changed(attempt.sentBefore()),
          attempt.sentBefore());
    }
    Map<String, Object> facts =
        Map.of(
            PauseAutosync.UID,
            read.uid(),
            RestoreAutosync.REVISION,
            pause.revision(),
            RestoreAutosync.DIFFERING,
            pause.differing(),
            RestoreAutosync.SETTINGS,
            pause.settings());
    return Prepared.change(
        facts,
        List.of(Text.of("argocd.resume", input.application()), pause.effectOfSync()),
        () -> {
          attempt.sending();
          var _ = place.merge(read.object(), pause.end(), "");
          return new GitContracts.Changed(true);
        });
  }
}
