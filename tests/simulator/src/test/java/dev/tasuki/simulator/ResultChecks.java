package dev.tasuki.simulator;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunChange;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Compares the last view of a run with what the targets have recorded. */
record ResultChecks(Scene scene, Exemptions exemptions, RunView view) {
  void check() {
    Invariant.LIST_IS_TRUE.require(
        !exemptions.warnsOfALoss(view) || exemptions.wasSetBackSince(Instant.MIN),
        "the run warns of a loss that never was",
        view.id());
    for (Effect effect : scene.targets.effects) {
      if (effect.step().run().equals(view.id())
          && !scene.plan.isCleanup(effect.step())
          && !effect.disowned
          && !isTaskOfAnEarlierRun(effect)
          && !exemptions.couldNotWarn(view)
          && !exemptions.isOutOfSight(effect)
          && !exemptions.mayBeForgotten(effect)
          && !exemptions.warnsOfALoss(view)) {
        checkListed(effect);
        checkFinally(effect);
      }
    }
    // A run that was set back may have forgotten commands and times.
    if (view.state().ended() && !scene.wasSetBack()) {
      new ReportChecks(scene, view).check(wasLeft());
    }
    for (RunChange change : view.changes()) {
      StepId step = new StepId(view.id(), change.path());
      Invariant.LIST_IS_TRUE.require(
          !change.certain()
              || change.action().equals("run")
              || scene.targets.of(step).anyMatch(it -> it.whole),
          "a change is called done, but did not happen",
          step);
    }
  }

  /** A parent that was reset starts its child again. The first child has listed its own tasks. */
  private boolean isTaskOfAnEarlierRun(Effect effect) {
    return effect.request.byHand() && effect.began.isBefore(view.start().at());
  }

  private boolean wasLeft() {
    return !view.state().ended() || scene.statements.left.stream().anyMatch(view.id()::startsWith);
  }

  private void checkListed(Effect effect) {
    Optional<RunChange> listed =
        view.changes().stream().filter(it -> it.path().equals(effect.step().path())).findFirst();
    Invariant.LIST_IS_TRUE.require(listed.isPresent(), "a change is missing from the list", effect);
    PlacedStep written = scene.plan.written(effect.step());
    Optional<Undo> undo = ((Step.Action) written.step()).undo();
    if (scene.statements.kept.contains(effect.step())) {
      return;
    }
    if (listed.orElseThrow().undo() != UndoState.UNDONE) {
      Invariant.TIME_IS_KEPT.require(
          wasLeft() || written.outwards().stream().noneMatch(PlacedStep::isTimed),
          "a timed change has stayed",
          effect);
      Invariant.UNDO_REACHES.require(
          view.state().good()
              || wasLeft()
              || scene.statements.closed.contains(view.id())
              || undo.orElse(null) instanceof Undo.None,
          "a rollback has left a change out",
          effect);
    } else if (undo.isEmpty()) {
      checkUndone(effect, "undo", effect.request.action().startsWith("plugin."));
    } else {
      Plan.requiredChanges(written.inside(Slot.Kind.UNDO))
          .forEach(step ->
              checkUndone(effect, step.name(), step.with().toString().contains("receipt.orValue")));
    }
  }

  private void checkUndone(Effect effect, String name, boolean needsReceipt) {
    Optional<StepId> change = Optional.of(effect.step());
    if (scene.statements.askedForValues.contains(effect.step())
        || scene.statements.confirmed.stream().anyMatch(it -> it.undoes().equals(change))) {
      return;
    }
    List<Effect> undos =
        scene.targets.effects.stream()
            .filter(it -> it.step().undoes().equals(change) && it.step().name().equals(name))
            .filter(it -> it.whole && !it.ended.isBefore(effect.ended))
            .toList();
    Invariant.LIST_IS_TRUE.require(
        !undos.isEmpty(), "a change is called undone, but no undo followed it", effect);
    if (effect.request.host().contains("${")) {
      // A responder has done a step by hand whose inputs were never computed.
      return;
    }
    List<Effect> there =
        undos.stream().filter(it -> it.request.host().equals(effect.request.host())).toList();
    Invariant.UNDO_REACHES.require(!there.isEmpty(), "the undo went to another host", effect);
    // After a setback, a responder cannot tell which of two effects the run asks about.
    boolean typed = scene.wasSetBack() && scene.statements.confirmed.contains(effect.step());
    Invariant.UNDO_REACHES.require(
        !needsReceipt
            || typed
            || there.stream().anyMatch(it -> it.request.value().equals(effect.receipt)),
        "the undo did not get the output of its change",
        effect);
  }

  private void checkFinally(Effect effect) {
    if (wasLeft()
        || effect.request.byHand()
        || scene.statements.confirmed.stream().anyMatch(scene.plan::isCleanup)) {
      return;
    }
    for (PlacedStep around : scene.plan.written(effect.step()).outwards()) {
      for (Step.Action step : Plan.requiredChanges(around.inside(Slot.Kind.FINALLY))) {
        Invariant.UNDO_REACHES.require(
            scene.targets.effects.stream()
                .anyMatch(it ->
                    it.step().run().equals(view.id())
                        && it.step().name().equals(step.name())
                        && it.whole),
            "a finally step did not run",
            step.name());
      }
    }
  }
}
