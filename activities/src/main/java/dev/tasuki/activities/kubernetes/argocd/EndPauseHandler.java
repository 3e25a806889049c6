package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.catalogue.argocd.EndPause;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Ends a pause of Tasuki, if that sets off nothing but what its approval foresaw. */
public record EndPauseHandler(KubernetesClients clients)
    implements ApplicationHandler<EndPause.Input, EndPause.Output> {
  @Override
  public Prepared<EndPause.Output> prepare(EndPause.Input input, Attempt attempt, OneObject place) {
    ArgoApplication read = new ArgoApplication(place.getToChange(contract().name()));
    AutosyncPause pause = new AutosyncPause(read);
    Map<String, Object> facts = PauseAutosyncHandler.identity(read);
    EndPause.Output on = new EndPause.Output(true, Text.EMPTY);
    if (pause.isOver()) {
      return Prepared.nothing(
          facts,
          List.of(Text.of("argocd.left", input.application(), Text.of("argocd.syncing"))),
          on,
          attempt.sentBefore());
    }
    Text because = pause.reasonToAsk(input.revision(), input.objects(), input.sources());
    if (!because.isEmpty()) {
      return Prepared.nothing(facts, List.of(because), new EndPause.Output(false, because), false);
    }
    return Prepared.change(
        facts,
        List.of(Text.of("argocd.resume", input.application()), pause.effectOfSync()),
        () -> {
          attempt.sending();
          var _ = place.merge(read.object(), pause.end(), "");
          return on;
        });
  }
}
