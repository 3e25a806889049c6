package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.argocd.OperationEnd;
import dev.tasuki.catalogue.argocd.SyncApplication;
import dev.tasuki.catalogue.argocd.SyncApplication.Input;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Has Argo CD sync an Application. */
public record SyncApplicationHandler(KubernetesClients clients, InstantSource clock)
    implements ApplicationHandler<Input, OperationEnd> {
  private static final int SHOWN = 10;

  @Override
  public Prepared<OperationEnd> prepare(Input input, Attempt attempt, OneObject place) {
    ArgoOperations operations =
        new ArgoOperations(
            place, attempt, clock, input.namespace(), input.application(), input.within());
    ArgoApplication application = operations.read(contract().name());
    List<Text> effects = new ArrayList<>();
    effects.add(effect(input, ArgoApplication.shown(application.sources())));
    List<String> pruned = pruned(input, application);
    if (input.prune()) {
      effects.add(
          pruned.isEmpty()
              ? Text.of("argocd.keep")
              : Text.of(
                  "argocd.prune",
                  pruned.size(),
                  Text.join(", ", Effects.first(SHOWN, Effects.data(pruned)))));
    }
    if (input.force()) {
      effects.add(Text.of("argocd.anew"));
    }
    return operations.prepare(
        application,
        facts(input, application),
        effects,
        () -> operation(input, application, attempt),
        input.dryRun());
  }

  private static SortedMap<String, Object> operation(
      Input input, ArgoApplication application, Attempt attempt) {
    SortedMap<String, Object> operation =
        ArgoApplication.operation(attempt.call(), sync(input, application));
    // As Argo CD's own API does for a sync, and not for a rollback.
    Tree.at(application.object(), "spec", "syncPolicy", "retry")
        .ifPresent(retry -> operation.put("retry", retry));
    return operation;
  }

  private static Text effect(Input input, Text sources) {
    String to =
        input.revisions().isEmpty() ? input.revision() : String.join(", ", input.revisions());
    return to.isEmpty()
        ? Text.of(input.dryRun() ? "argocd.try" : "argocd.sync", input.application(), sources)
        : Text.of(
            input.dryRun() ? "argocd.try.to" : "argocd.sync.to", input.application(), sources, to);
  }

  private static SortedMap<String, Object> facts(Input input, ArgoApplication application) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(SyncApplication.UID, application.uid());
    facts.put(SyncApplication.SOURCE, ArgoApplication.shown(application.sources()).english());
    facts.put(SyncApplication.PRUNED, pruned(input, application));
    return facts;
  }

  private static List<String> pruned(Input input, ArgoApplication application) {
    if (!input.prune()) {
      return List.of();
    }
    return Tree.maps(application.object(), "status", "resources").stream()
        // Argo CD marks hooks so too, and never prunes them.
        .filter(resource -> Tree.yes(resource, "requiresPruning") && !Tree.yes(resource, "hook"))
        .map(resource ->
            "%s %s/%s"
                .formatted(
                    Tree.text(resource, "kind"),
                    Tree.text(resource, "namespace"),
                    Tree.text(resource, "name")))
        .sorted()
        .toList();
  }

  private static SortedMap<String, Object> sync(Input input, ArgoApplication application) {
    check(input, application);
    SortedMap<String, Object> sync = new TreeMap<>();
    sync.put("prune", input.prune());
    sync.put("dryRun", input.dryRun());
    // Hooks run as they would by a button; "apply" alone would leave them out.
    sync.put("syncStrategy", Map.of("hook", Map.of("force", input.force())));
    List<String> options = input.options().isEmpty() ? application.syncOptions() : input.options();
    if (!options.isEmpty()) {
      sync.put("syncOptions", options);
    }
    if (!input.resources().isEmpty()) {
      sync.put(
          "resources", input.resources().stream().map(SyncApplicationHandler::resource).toList());
    }
    if (application.hasSeveralSources()) {
      if (!input.revisions().isEmpty()) {
        sync.put("sources", application.sources());
        sync.put("revisions", input.revisions());
      }
    } else if (!input.revision().isEmpty()) {
      sync.put("revision", input.revision());
    }
    return sync;
  }

  private static void check(Input input, ArgoApplication application) {
    String shown = "Application \"%s/%s\"".formatted(input.namespace(), input.application());
    boolean several = application.hasSeveralSources();
    int sources = application.sources().size();
    if (several && !input.revision().isEmpty()) {
      throw invalid(Text.of("argocd.needs-revisions", shown, sources));
    }
    if (!input.revisions().isEmpty() && (!several || input.revisions().size() != sources)) {
      throw invalid(Text.of("argocd.revision-count", shown, sources, input.revisions().size()));
    }
    if (!input.dryRun() && application.syncsByItself() && !staysOnTarget(input, application)) {
      throw invalid(Text.of("argocd.would-leave", shown));
    }
  }

  /**
   * Whether each revision is the one that its source follows, by name or as Argo CD has resolved
   * it.
   */
  private static boolean staysOnTarget(Input input, ArgoApplication application) {
    Map<String, Object> compared = Tree.map(application.object(), "status", "sync");
    List<String> wanted =
        input.revision().isEmpty() ? input.revisions() : List.of(input.revision());
    List<String> resolved =
        application.hasSeveralSources()
            ? Tree.texts(compared, "revisions")
            : List.of(Tree.text(compared, "revision"));
    List<SortedMap<String, Object>> sources = application.sources();
    return IntStream.range(0, wanted.size())
        .allMatch(i ->
            (i < resolved.size() && wanted.get(i).equals(resolved.get(i)))
                || (i < sources.size()
                    && wanted.get(i).equals(Tree.text(sources.get(i), "targetRevision"))));
  }

  private static Map<String, Object> resource(String written) {
    String[] parts = written.split(":", 3);
    if (parts.length != 3 || parts[1].isEmpty() || parts[2].isEmpty()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("argocd.bad-resource", AnswerLimits.text(written)));
    }
    return Map.of("group", parts[0], "kind", parts[1], "name", parts[2]);
  }

  private static RunbookException invalid(Text why) {
    return new RunbookException(RunbookError.TARGET_INVALID, why);
  }
}
