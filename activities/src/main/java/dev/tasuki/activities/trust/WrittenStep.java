package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runbook step that a call claims to be. A forged call can do only what the runbook defines at
 * that step, so an action of the body can never pose as an undo.
 *
 * @param risk the risk that the runbook raises the step to
 * @param aside whether it is an undo or {@code finally} step
 */
record WrittenStep(Optional<Risk> risk, boolean aside) {
  private static final String UNDO = "undo";

  /**
   * Finds the step at the call's path, ignoring enclosing loops and blocks.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code RUN_UNPROVEN} if there is no such step,
   *     its inputs differ, or the call confuses a body step with an undo or {@code finally} step
   */
  static WrittenStep of(PinnedRunbook runbook, ActionCall call, String action, ChangedBy changed) {
    List<String> path = List.of(call.step().split("/"));
    List<PlacedStep> placedSteps = Outline.of(runbook.definition()).placedSteps();
    Optional<Boolean> aside = call.approval().map(GateProof::aside);
    List<PlacedStep> written =
        placedSteps.stream()
            .filter(placed -> placed.step().name().equals(path.getLast()))
            .filter(placed -> aside.isEmpty() || placed.unwinding() == aside.get())
            .filter(
                placed -> placed.step() instanceof Step.Action own && own.action().equals(action))
            .toList();
    List<Step.Action> origins =
        written.isEmpty() && aside.orElse(true)
            ? origins(runbook, placedSteps, path, action)
            : List.of();
    if (written.isEmpty() && origins.isEmpty()) {
      throw SignedStarts.unproven(
          Text.of("definition.no-such-call", runbook.definition().id(), action, call.step()));
    }
    // Several blocks may have a step of this name, and one match is enough.
    List<Optional<String>> mismatches =
        written.isEmpty()
            ? origins.stream().map(of -> firstMismatch(runbook, of, call, changed)).toList()
            : written.stream()
                .map(placed -> WrittenInputs.firstMismatch(action(placed), call.input(), changed))
                .toList();
    int fits = mismatches.indexOf(Optional.<String>empty());
    if (fits < 0) {
      throw SignedStarts.unproven(
          Text.of("call.other-input", mismatches.getFirst().orElseThrow(), call.step()));
    }
    return written.isEmpty()
        ? new WrittenStep(Optional.empty(), true)
        : new WrittenStep(action(written.get(fits)).risk(), written.get(fits).unwinding());
  }

  /** Like {@link #of}, for a call that may also be a read of one of the runbook's guards. */
  static void check(PinnedRunbook runbook, ActionCall call, String action, ChangedBy changed) {
    boolean inGuard =
        runbook.guards().values().stream()
            .flatMap(guard -> Outline.of(guard).placedSteps().stream())
            .anyMatch(placed ->
                placed.step() instanceof Step.Action own
                    && own.action().equals(action)
                    && WrittenInputs.firstMismatch(own, call.input(), changed).isEmpty());
    if (!inGuard) {
      var _ = of(runbook, call, action, changed);
    }
  }

  private static Step.Action action(PlacedStep placed) {
    return (Step.Action) placed.step();
  }

  private static Optional<String> firstMismatch(
      PinnedRunbook runbook, Step.Action origin, ActionCall call, ChangedBy changed) {
    return runbook.facts(origin.action(), origin.with()).inverse() instanceof Inverse.ByAction by
        ? WrittenInputs.firstMismatchOfInverse(by.with(), origin.with(), call.input(), changed)
        : Optional.empty();
  }

  /**
   * Returns the steps that this action undoes according to the catalogue, if the runbook gives them
   * no undo of their own.
   */
  private static List<Step.Action> origins(
      PinnedRunbook runbook, List<PlacedStep> placedSteps, List<String> path, String action) {
    if (path.size() < 2 || !path.getLast().equals(UNDO)) {
      return List.of();
    }
    String origin = path.get(path.size() - 2);
    return placedSteps.stream()
        .filter(placed -> placed.step().name().equals(origin))
        .flatMap(placed ->
            placed.step() instanceof Step.Action own && own.undo().isEmpty()
                ? Stream.of(own)
                : Stream.empty())
        .filter(own ->
            runbook.facts(own.action(), own.with()).inverse() instanceof Inverse.ByAction by
                && by.action().equals(action))
        .toList();
  }
}
