package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.argocd.OperationEnd;
import dev.tasuki.catalogue.argocd.RollBackApplication;
import dev.tasuki.catalogue.argocd.RollBackApplication.Input;
import dev.tasuki.catalogue.argocd.SyncApplication;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Rolls an Argo CD Application back to an earlier deployment. */
public record RollBackApplicationHandler(KubernetesClients clients, InstantSource clock)
    implements ApplicationHandler<Input, OperationEnd> {

  @Override
  public Prepared<OperationEnd> prepare(Input input, Attempt attempt, OneObject place) {
    ArgoOperations operations =
        new ArgoOperations(
            place, attempt, clock, input.namespace(), input.application(), input.within());
    ArgoApplication application = operations.read(contract().name());
    Map<String, Object> before = before(input, application, attempt);
    List<Text> effects = new ArrayList<>();
    effects.add(
        Text.of(
            "argocd.back",
            input.application(),
            ArgoApplication.revisions(before, ", "),
            ArgoApplication.shown(ArgoApplication.sources(before))));
    if (input.prune()) {
      effects.add(Text.of("argocd.deletes"));
    }
    if (application.syncsByItself()) {
      effects.add(Text.of("argocd.needs-pause"));
    }
    return operations.prepare(
        application,
        facts(application, before),
        effects,
        () -> ArgoApplication.operation(attempt.call(), sync(input, application, before)),
        /* dryRun= */ false);
  }

  /**
   * Returns the history entry with the given id, or the sync that a lost attempt already requested.
   * The history is short, so the rollback itself may have pushed the entry out.
   */
  private static Map<String, Object> before(
      Input input, ArgoApplication application, Attempt attempt) {
    Optional<SortedMap<String, Object>> asked =
        application.made(attempt.call()).map(operation -> Tree.map(operation, "sync"));
    if (asked.isPresent()) {
      return asked.get();
    }
    List<SortedMap<String, Object>> history = Tree.maps(application.object(), "status", "history");
    SortedMap<String, Object> found =
        history.stream()
            .filter(entry -> Tree.text(entry, "id").equals(String.valueOf(input.id())))
            .findFirst()
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_NOT_FOUND,
                    Text.of(
                        "argocd.no-history",
                        input.namespace(),
                        input.application(),
                        input.id(),
                        history.stream().map(entry -> Tree.text(entry, "id")).toList())));
    if (ArgoApplication.sources(found).isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("argocd.no-source", input.namespace(), input.application(), input.id()));
    }
    return found;
  }

  private static SortedMap<String, Object> facts(
      ArgoApplication application, Map<String, Object> before) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(SyncApplication.UID, application.uid());
    facts.put(RollBackApplication.REVISION, ArgoApplication.revisions(before, ", "));
    facts.put(
        SyncApplication.SOURCE, ArgoApplication.shown(ArgoApplication.sources(before)).english());
    return facts;
  }

  private static SortedMap<String, Object> sync(
      Input input, ArgoApplication application, Map<String, Object> before) {
    if (application.syncsByItself()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("argocd.would-resync", input.namespace(), input.application()));
    }
    SortedMap<String, Object> sync = new TreeMap<>();
    sync.put("prune", input.prune());
    // As Argo CD's own rollback: without hooks.
    sync.put("syncStrategy", Map.of("apply", Map.of()));
    List<String> options = application.syncOptions();
    if (!options.isEmpty()) {
      sync.put("syncOptions", options);
    }
    for (String copied : List.of("revision", "revisions", "source", "sources")) {
      Tree.at(before, copied).ifPresent(value -> sync.put(copied, value));
    }
    return sync;
  }
}
