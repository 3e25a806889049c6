package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationPlace;
import dev.tasuki.activities.kubernetes.control.RunningSync;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.catalogue.argocd.SyncApplication;
import dev.tasuki.catalogue.argocd.TerminateOperation;
import dev.tasuki.catalogue.argocd.TerminateOperation.Input;
import dev.tasuki.catalogue.argocd.TerminateOperation.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks Argo CD to break off an operation. */
public record TerminateOperationHandler(KubernetesClients clients)
    implements ApplicationHandler<Input, Output> {
  private static final Map<String, Object> TERMINATE =
      Map.of("status", Map.of("operationState", Map.of("phase", ArgoApplication.TERMINATING)));

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt, OneObject place) {
    ArgoApplication read = new ArgoApplication(place.getToChange(contract().name()));
    if (!input.only().isEmpty()) {
      return only(input, attempt, place, read);
    }
    if (read.waits()) {
      return Prepared.change(
          facts(read),
          List.of(Text.of("argocd.taken", read.operation())),
          () -> {
            throw new RunbookException(
                RunbookError.TARGET_CONFLICT,
                Text.of(
                    "argocd.not-taken-up",
                    read.operation(),
                    input.namespace(),
                    input.application()));
          });
    }
    if (read.ended() || read.phase().equals(ArgoApplication.TERMINATING)) {
      return Prepared.nothing(
          facts(read),
          List.of(Text.of("argocd.idle", input.application())),
          new Output(attempt.sentBefore(), read.phase(), read.operation().english()),
          attempt.sentBefore());
    }
    return Prepared.change(
        facts(read),
        List.of(Text.of("argocd.break", read.operation(), input.application())),
        () -> terminate(attempt, place, read));
  }

  /** A parent's sync can block a fix of the target's Applications too. */
  @Override
  public OneObject place(Input input, Attempt attempt) {
    return input.only().isEmpty()
        ? ApplicationHandler.super.place(input, attempt)
        : new OneObject(
            clients,
            attempt,
            ApplicationPlace.alsoOfParents(
                clients, attempt.call(), input.namespace(), input.application()));
  }

  /** Another sync is left alone, so it is no reason to ask again. */
  private static Prepared<Output> only(
      Input input, Attempt attempt, OneObject place, ArgoApplication read) {
    Map<String, Object> facts =
        Map.of(SyncApplication.UID, read.uid(), TerminateOperation.OPERATION, input.only());
    Optional<RunningSync> sync =
        RunningSync.of(Json.mapper().valueToTree(read.object()))
            .filter(one -> one.id().equals(input.only()));
    if (sync.isEmpty()) {
      return Prepared.nothing(
          facts,
          List.of(Text.of("sync.over", input.application())),
          new Output(attempt.sentBefore(), read.phase(), read.operation().english()),
          attempt.sentBefore());
    }
    return Prepared.change(
        facts,
        List.of(Text.of("sync.ends", input.application(), sync.get().shown())),
        () -> terminate(attempt, place, read));
  }

  private static Output terminate(Attempt attempt, OneObject place, ArgoApplication read) {
    attempt.sending();
    ArgoApplication now = new ArgoApplication(place.merge(read.object(), TERMINATE, ""));
    return new Output(true, now.phase(), now.operation().english());
  }

  private static Map<String, Object> facts(ArgoApplication read) {
    return Map.of(
        SyncApplication.UID, read.uid(), TerminateOperation.OPERATION, read.operation().english());
  }
}
