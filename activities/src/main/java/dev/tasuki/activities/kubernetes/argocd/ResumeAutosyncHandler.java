package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.catalogue.argocd.ResumeAutosync.Input;
import dev.tasuki.catalogue.argocd.ResumeAutosync.Output;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes back this run's own pause of an automated sync. */
public record ResumeAutosyncHandler(KubernetesClients clients)
    implements ApplicationHandler<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt, OneObject place) {
    Optional<ArgoApplication> read =
        place.findToChange(contract().name()).map(ArgoApplication::new);
    Text because = reasonToLeave(read, attempt);
    if (read.isEmpty() || !because.isEmpty()) {
      Text effect = Text.of("argocd.left", input.application(), because);
      return Prepared.nothing(
          facts(read),
          List.of(effect),
          new Output(attempt.sentBefore(), because.english()),
          attempt.sentBefore());
    }
    Text effect = Text.of("argocd.resume", input.application());
    return Prepared.change(
            facts(read),
            List.of(effect),
            () -> {
              attempt.sending();
              var _ = place.merge(read.get().object(), new AutosyncPause(read.get()).end(), "");
              return new Output(true, "");
            })
        .rehearsedUnlessDiagnosing(
            attempt.call(),
            () ->
                place.rehearseMerge(read.get().object(), new AutosyncPause(read.get()).end(), ""));
  }

  /** An Application that is gone has no UID. */
  private static Map<String, Object> facts(Optional<ArgoApplication> read) {
    return read.map(PauseAutosyncHandler::identity).orElseGet(Map::of);
  }

  /** Why there is nothing of this run to take back; empty if there is. */
  private static Text reasonToLeave(Optional<ArgoApplication> read, Attempt attempt) {
    if (read.isEmpty()) {
      return Text.of("argocd.gone");
    }
    if (read.get().syncsByItself()) {
      return Text.of("argocd.syncing");
    }
    if (!read.get().hasAutomatedSync()) {
      return Text.of("argocd.unautomated");
    }
    String owner = read.get().pausedBy();
    if (owner.equals(RunMark.of(attempt.call().run()))) {
      return Text.EMPTY;
    }
    return owner.isEmpty() ? Text.of("paused.not-by-run") : Text.of("paused.by", owner);
  }
}
