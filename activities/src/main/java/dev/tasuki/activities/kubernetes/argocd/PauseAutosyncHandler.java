package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.catalogue.argocd.PauseAutosync.Input;
import dev.tasuki.catalogue.argocd.PauseAutosync.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Switches the automated sync of an Application off, once, and marks it as this run's. */
public record PauseAutosyncHandler(KubernetesClients clients)
    implements ApplicationHandler<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt, OneObject place) {
    ArgoApplication read = new ArgoApplication(place.getToChange(contract().name()));
    String mark = RunMark.of(attempt.call().run());
    if (!read.syncsByItself()) {
      boolean ours = read.hasAutomatedSync() && read.pausedBy().equals(mark);
      return Prepared.nothing(
          identity(read),
          List.of(Text.of("argocd.manual", input.application())),
          new Output(ours, revision(read)),
          ours);
    }
    Optional<Control> against =
        new ControllerSearch(clients, attempt.call(), input.namespace())
            .againstPause(Json.mapper().valueToTree(read.object()));
    if (against.isPresent()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, against.get().whyNoPause());
    }
    return Prepared.change(
            identity(read),
            List.of(Text.of("argocd.pause", input.application(), revision(read))),
            () -> {
              rehearse(place, read, mark);
              var _ = place.merge(read.object(), new AutosyncPause(read).beginning(mark), "");
              return new Output(true, revision(read));
            })
        .rehearsedUnlessDiagnosing(attempt.call(), () -> rehearse(place, read, mark));
  }

  /** A server that does not know the field forgets it, and the sync would go on. */
  private static void rehearse(OneObject place, ArgoApplication read, String mark) {
    if (new ArgoApplication(
            place.rehearseMerge(read.object(), new AutosyncPause(read).beginning(mark), ""))
        .syncsByItself()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("argocd.too-old"));
    }
  }

  static Map<String, Object> identity(ArgoApplication read) {
    return Map.of(PauseAutosync.UID, read.uid());
  }

  private static String revision(ArgoApplication read) {
    return new AutosyncPause(read).revision();
  }
}
