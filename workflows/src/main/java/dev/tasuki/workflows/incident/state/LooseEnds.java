package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView.Cause;
import dev.tasuki.incidents.model.IncidentView.Obstacle;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.state.IncidentMemory.Loose;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The failed rollbacks of an incident's runs, and what they put in place for a time and did not
 * remove.
 */
final class LooseEnds {
  /** Maps each action with a temporary effect to the action that ends the effect. */
  private static final SortedMap<String, String> TEMPORARY =
      new TreeMap<>(
          Map.of(
              "alertmanager.silence", "alertmanager.unsilence",
              "argocd.pause-autosync", "argocd.resume-autosync",
              "aws.ec2.isolate-instance", "aws.ec2.release-instance",
              "aws.iam.contain-principal", "aws.iam.release-principal",
              "kubernetes.quarantine", "kubernetes.release-pods"));

  private final IncidentContext incident;
  private final IncidentMemory memory;

  LooseEnds(IncidentContext incident) {
    this.incident = incident;
    this.memory = incident.memory;
  }

  /** A change that the incident has not seen so before. */
  void changed(IncidentRun run, RunChange change, boolean first) {
    Predicate<Loose> same =
        it -> it.obstacle().run().equals(run.id()) && it.change().equals(change.path());
    if (change.undo() == UndoState.UNDONE) {
      memory.loose.removeIf(same);
    } else if (change.undo() == UndoState.DEBT) {
      memory.loose.removeIf(same);
      add(Cause.DEBT, run, change);
    } else if (first && TEMPORARY.containsKey(change.action())) {
      add(Cause.LEFTOVER, run, change);
    } else if (first) {
      released(run, change.action());
    }
  }

  /**
   * Clears the cleanup item that this action removed. If several match, only an item from the same
   * run can be identified.
   */
  private void released(IncidentRun run, String action) {
    List<Loose> fitting =
        memory.loose.stream()
            .filter(
                it -> it.obstacle().cause() == Cause.LEFTOVER && it.target().equals(run.target()))
            .filter(it -> action.equals(TEMPORARY.get(it.action())))
            .toList();
    fitting.stream()
        .filter(it -> fitting.size() == 1 || it.obstacle().run().equals(run.id()))
        .findFirst()
        .ifPresent(memory.loose::remove);
  }

  /** Nobody but responders will find out whether such a change happened. */
  void ended(IncidentRun run) {
    run.changes().stream()
        .filter(change -> !Bookkeeping.is(change.action()))
        .filter(change ->
            !change.certain()
                && change.undo() != UndoState.UNDONE
                && change.undo() != UndoState.DEBT)
        .forEach(change -> add(Cause.DEBT, run, change));
  }

  private void add(Cause cause, IncidentRun run, RunChange change) {
    memory.loose.add(
        new Loose(
            obstacle(cause, run.id(), change.what()),
            change.path(),
            change.action(),
            run.target()));
  }

  private Obstacle obstacle(Cause cause, String run, String text) {
    memory.looseMade++;
    return new Obstacle((cause == Cause.DEBT ? "D" : "L") + memory.looseMade, cause, run, text);
  }

  /** What is found again keeps its id. */
  Runnable found(Person person, IncidentCommand.Found found) {
    return () -> {
      memory.loose.removeIf(it ->
          it.obstacle().cause() == Cause.LEFTOVER
              && (it.change().isEmpty()
                  ? !found.left().contains(it.obstacle().text())
                  : found.actions().contains(it.action())));
      for (String left : found.left()) {
        if (memory.loose.stream()
                .noneMatch(it -> it.change().isEmpty() && it.obstacle().text().equals(left))
            && !settled(left)) {
          memory.loose.add(new Loose(obstacle(Cause.LEFTOVER, "", left), "", "", ""));
        }
      }
      incident.log(
          Kind.FOUND,
          person.name(),
          String.valueOf(found.left().size()),
          ShortText.of(String.join("; ", found.left()), CommandBounds.TEXT));
    };
  }

  /** Whether a responder has confirmed that the item should stay. */
  private boolean settled(String left) {
    return memory.log.stream()
        .anyMatch(it -> it.kind() == Kind.SETTLED && it.subject().equals(left));
  }

  Runnable settle(Person person, IncidentCommand.Settle settle) {
    Loose loose =
        memory.loose.stream()
            .filter(it -> it.obstacle().id().equalsIgnoreCase(settle.obstacle()))
            .findFirst()
            .orElseThrow(() ->
                IncidentContext.refused(Text.of("incident.no-cleanup-item", settle.obstacle())));
    if (settle.proof().isBlank()) {
      throw new RunbookException(RunbookError.PROOF_MISSING, Text.of("incident.no-evidence"));
    }
    return () -> {
      memory.loose.remove(loose);
      incident.announce(Kind.SETTLED, person.name(), loose.obstacle().text(), settle.proof());
    };
  }

  Stream<Obstacle> obstacles() {
    return memory.loose.stream().map(Loose::obstacle);
  }
}
