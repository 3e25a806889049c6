package dev.tasuki.simulator;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.runs.view.RunView;
import java.time.Instant;

/** The exceptions that docs/reference/guarantees.md states. The checks know no others. */
record Exemptions(Scene scene, SimulatedTemporal temporal) {
  /** "There is one effect, however often the request is sent": a safe change only has to settle. */
  static Instant doubtEnds(String action, Instant lost) {
    return SimulatedActions.repeat(action) == Repeat.SAFE ? lost.plus(Targets.LATE) : Instant.MAX;
  }

  /**
   * After a change of settings, a probe looks at the wrong site. If the run was set back, only the
   * journal knows the right one, and a safe change is repeated without a probe.
   */
  boolean isOutOfSight(Effect effect) {
    return effect.request.site() > 0
        && (!hasJournal()
            || scene.failover.last().isPresent()
            || effect.request.action().equals("plugin.safe"))
        && scene.occurred.contains(Fault.SETTINGS_CHANGE)
        && wasSetBackSince(effect.request.sent());
  }

  /** "Undo, finally and notifications still run", and so does a step that has a pass. */
  boolean passesFreeze(StepId step) {
    return scene.plan.isCleanup(step) || scene.statements.passed.contains(step);
  }

  /**
   * "A task that was already open at that point of the history stays open, even if somebody has
   * done it since."
   */
  boolean isForgottenManualWork(Effect effect) {
    return effect.request.byHand() && wasSetBackSince(effect.began);
  }

  /** A run stops a forgotten script only "if the run has come back to that step". */
  boolean mayOutliveItsLimits(Effect effect) {
    return wasSetBackSince(effect.request.sent());
  }

  /** Such a rollback "does not wait for it if it cannot be stopped, even beyond at-most". */
  boolean runsBesideTheRollback(Effect script) {
    return scene.statements.givenUp.contains(script.step());
  }

  /** Without one, no engine could notice a silent loss of history. */
  boolean hasJournal() {
    return !scene.occurred.contains(Fault.NO_JOURNAL);
  }

  /**
   * "It cannot list or undo that change": the result has to send responders to the journal instead.
   */
  boolean warnsOfALoss(RunView view) {
    return view.result().argumentOf("left-open.forgotten", 0).isPresent()
        || view.result().argumentOf("left-open.failed-over", 0).isPresent();
  }

  /**
   * Without a journal, no engine could list what a run did in the part of its history that a reset
   * has removed.
   */
  boolean mayBeForgotten(Effect effect) {
    return isForgottenManualWork(effect)
        || (!hasJournal()
            && wasSetBackSince(
                effect.step().run().contains(":") ? Instant.MIN : effect.request.sent()));
  }

  /** "Terminating ends the run at once", so it has no result that could warn. */
  boolean couldNotWarn(RunView view) {
    return !view.state().ended() && wasSetBackSince(Instant.MIN);
  }

  /**
   * A script also runs on if its run has ended without reaching it, or if a responder takes the
   * lock.
   */
  boolean mayOutliveItsLock(Effect script) {
    return mayOutliveItsLimits(script)
        || temporal.open(script.step().run()).isEmpty()
        || scene.occurred.contains(Command.TAKE_LOCK);
  }

  boolean wasSetBackSince(Instant time) {
    return temporal.setBacks.stream().anyMatch(at -> !at.isBefore(time));
  }
}
