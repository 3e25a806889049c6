package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.object.Conflicts;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.argocd.OperationEnd;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Has Argo CD carry out one operation, and sees to its end. */
final class ArgoOperations {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
  private static final int MESSAGE = 1_000;

  private final OneObject place;
  private final Attempt attempt;
  private final InstantSource clock;
  private final Instant until;
  private final String shown;

  ArgoOperations(
      OneObject place,
      Attempt attempt,
      InstantSource clock,
      String namespace,
      String application,
      Duration within) {
    this.place = place;
    this.attempt = attempt;
    this.clock = clock;
    this.until = clock.instant().plus(within);
    this.shown = "Application \"%s/%s\"".formatted(namespace, application);
  }

  ArgoApplication read(String action) {
    return new ArgoApplication(place.getToChange(action));
  }

  /**
   * Prepares to ask for an operation, unless a lost attempt has, and to wait for its end.
   *
   * @param operation throws where it must not be
   */
  Prepared<OperationEnd> prepare(
      ArgoApplication read,
      Map<String, Object> facts,
      List<Text> effects,
      Supplier<SortedMap<String, Object>> operation,
      boolean dryRun) {
    Function<ArgoApplication, Outcome<OperationEnd>> waiting =
        asked -> {
          OperationEnd end = end(asked);
          return new Outcome<>(dryRun ? end.tried() : end, !dryRun);
        };
    if (read.made(attempt.call()).isPresent()) {
      return Prepared.awaited(facts, effects, () -> read, waiting)
          .afterLoss(Resumed.approved(attempt.call()));
    }
    List<Text> lines = new ArrayList<>(effects);
    if (!read.ended()) {
      lines.add(Text.of("argocd.needs-end", read.operation()));
    }
    return Prepared.awaited(facts, lines, () -> ask(read, operation.get()), waiting);
  }

  /**
   * Withdraws an operation that a closed sync window blocks. Otherwise Argo CD would deploy it
   * unexpectedly when the window opens.
   */
  private void withdrawWhatAWindowHolds() {
    boolean withdrawn =
        Conflicts.readAgain(
            attempt,
            () -> {
              ArgoApplication now = new ArgoApplication(place.get());
              if (now.made(attempt.call()).isEmpty() || !now.heldByWindow()) {
                return false;
              }
              Map<String, Object> patch = new HashMap<>();
              patch.put("operation", null);
              patch.put("status", Collections.singletonMap("operationState", null));
              var _ = place.merge(now.object(), patch, "");
              return true;
            });
    if (withdrawn) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("argocd.sync-window", shown));
    }
  }

  private ArgoApplication ask(ArgoApplication read, SortedMap<String, Object> operation) {
    if (!read.ended()) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT, Text.of("argocd.under-way", shown, read.operation()));
    }
    if (read.beingDeleted()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("argocd.being-deleted", shown));
    }
    Map<String, Object> patch = new TreeMap<>();
    patch.put("operation", operation);
    if (!read.state().isEmpty()) {
      // As Argo CD's own API does: how the last one ended is in the history, and is not this one's.
      patch.put("status", Collections.singletonMap("operationState", null));
    }
    return new ArgoApplication(place.merge(read.object(), patch, ""));
  }

  private OperationEnd end(ArgoApplication asked) {
    ArgoApplication now = asked;
    while (true) {
      if (now.made(attempt.call()).isEmpty()) {
        throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("argocd.replaced", shown));
      }
      if (now.ended()) {
        return ended(now);
      }
      if (now.heldByWindow()) {
        withdrawWhatAWindowHolds();
      }
      Text phase =
          now.takenUp(attempt.call()) ? Text.literal(now.phase()) : Text.of("argocd.waiting");
      attempt.progress(
          Map.of(),
          Text.literal(
              AnswerLimits.message(
                  "%s: %s %s".formatted(shown, phase, Tree.text(now.state(), "message")).strip())));
      if (clock.instant().isAfter(until)) {
        throw new RunbookException(
            RunbookError.OUTCOME_UNKNOWN, Text.of("argocd.running", shown, phase));
      }
      attempt.pause(BETWEEN_LOOKS);
      now = new ArgoApplication(place.get());
    }
  }

  private OperationEnd ended(ArgoApplication now) {
    Map<String, Object> state = now.state();
    String message = Tree.text(state, "message");
    List<OperationEnd.Synced> resources =
        Tree.maps(state, "syncResult", "resources").stream().map(ArgoOperations::synced).toList();
    if (!now.phase().equals("Succeeded")) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("argocd.failed", shown, now.phase(), message + failed(resources)));
    }
    return new OperationEnd(
        true,
        now.phase(),
        ShortText.of(message, MESSAGE),
        AnswerLimits.text(ArgoApplication.revisions(Tree.map(state, "syncResult"), ", ")),
        AnswerLimits.some(resources),
        resources.size());
  }

  private static OperationEnd.Synced synced(Map<String, Object> resource) {
    return new OperationEnd.Synced(
        Tree.text(resource, "kind"),
        Tree.text(resource, "namespace"),
        Tree.text(resource, "name"),
        Tree.text(resource, "status"),
        AnswerLimits.message(Tree.text(resource, "message")));
  }

  private static String failed(List<OperationEnd.Synced> resources) {
    List<String> failed =
        resources.stream()
            .filter(resource -> resource.status().equals("SyncFailed"))
            .map(resource ->
                "%s %s: %s".formatted(resource.kind(), resource.name(), resource.message()))
            .toList();
    return failed.isEmpty() ? "" : "; " + String.join("; ", ShortList.of(failed, 3));
  }
}
