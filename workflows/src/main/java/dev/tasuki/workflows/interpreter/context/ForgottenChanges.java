package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.protocol.journal.IntentId;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the changes that the journal has and that a run lost with a part of its history. */
public record ForgottenChanges(Run run) {
  /** Whether the run's list of changes may be incomplete. It has no side effects. */
  public boolean areIn(Journal journal) {
    IntentId own =
        IntentId.of(run.reference, run.lineage, "", new TreeMap<>(), Optional.empty(), 0);
    SortedSet<String> children = new TreeSet<>();
    run.memory
        .pending
        .children()
        .forEach(child -> children.add(IntentId.ofRun(child, run.lineage)));
    if (IntentId.inJournal(journal, own.run()).stream()
        .anyMatch(it -> !children.contains(it.run()))) {
      return true;
    }
    SortedMap<String, List<IntentId>> byStep = new TreeMap<>();
    IntentId.inJournal(journal, own.parent(), own.run())
        .forEach(it -> byStep.computeIfAbsent(it.step(), _ -> new ArrayList<>()).add(it));
    if (!byStep.isEmpty()) {
      run.memory
          .steps()
          .forEach((path, step) ->
              byStep.computeIfPresent(
                  IntentId.ofStep(path), (_, all) -> unexplained(path, step, all)));
    }
    return byStep.values().stream().anyMatch(all -> !all.isEmpty());
  }

  /** The journal of this side knows nothing of what the run did on the other. */
  public boolean mayPrecede(Instant failover) {
    return run.start.body().mode() == Mode.EXECUTE
        && (run.lineage.since().isBefore(failover) || run.memory.losses.hasFailedOver())
        && run.runbook.actions().values().stream().anyMatch(facts -> facts.risk().changes());
  }

  /** A cleanup that a probe has found does not cover a change that the run has made since. */
  private boolean isOutdatedCleanup(String path, IntentId cleanup) {
    return run.tree.find(path).filter(Node::unwinding).isPresent()
        && run.memory.stack().stream()
            .flatMap(it -> run.step(run.tree.node(it.path)).resets.sent().times().stream())
            .anyMatch(time -> time > cleanup.time());
  }

  /** A probe or a responder accounts for only one attempt, with the step's current inputs. */
  private List<IntentId> unexplained(String path, StepMemory step, List<IntentId> journalled) {
    List<IntentId> forgotten =
        journalled.stream().filter(it -> !step.resets.sent().times().contains(it.time())).toList();
    if (forgotten.size() != 1) {
      return forgotten;
    }
    IntentId one = forgotten.getFirst();
    boolean repeatedSafely =
        step.state() == StepState.DONE
            && run.tree
                .find(path)
                .filter(node -> run.facts(node).repeat() == Repeat.SAFE)
                .isPresent();
    boolean explained =
        (one.time() <= step.resets.sent().examinedUntil() || repeatedSafely)
            && one.asksTheSame(
                IntentId.of(
                    run.reference,
                    run.lineage,
                    path,
                    step.inputs.values(),
                    step.inputs.facts(),
                    one.time()));
    return explained && !isOutdatedCleanup(path, one) ? List.of() : forgotten;
  }
}
