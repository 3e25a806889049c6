package dev.tasuki.activities.trust;

import dev.tasuki.attempt.ActionCall;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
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
 * The step of the definition that a change says it is. Whoever poses as the interpreter may call
 * only what is written, where it is written: an action of the body never passes as one that undoes.
 *
 * @param risk to which the runbook raises it
 * @param aside whether it takes back, or comes after, another step
 */
record WrittenStep(Optional<Risk> risk, boolean aside) {
  private static final String UNDO = "undo";

  /**
   * The step at the call's path; loops and blocks around it are not counted.
   *
   * @throws dev.tasuki.problem.RunbookException {@code RUN_UNPROVEN} when the definition has no
   *     such step, has it on the other side, or with other inputs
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
    // A name may stand in several blocks; one of its places has to fit.
    List<Optional<String>> strangers =
        written.isEmpty()
            ? origins.stream().map(of -> stranger(runbook, of, call, changed)).toList()
            : written.stream()
                .map(placed -> WrittenInputs.stranger(action(placed), call.input(), changed))
                .toList();
    int fits = strangers.indexOf(Optional.<String>empty());
    if (fits < 0) {
      throw SignedStarts.unproven(
          Text.of("call.other-input", strangers.getFirst().orElseThrow(), call.step()));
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
            .anyMatch(
                placed ->
                    placed.step() instanceof Step.Action own
                        && own.action().equals(action)
                        && WrittenInputs.stranger(own, call.input(), changed).isEmpty());
    if (!inGuard) {
      var _ = of(runbook, call, action, changed);
    }
  }

  private static Step.Action action(PlacedStep placed) {
    return (Step.Action) placed.step();
  }

  private static Optional<String> stranger(
      PinnedRunbook runbook, Step.Action origin, ActionCall call, ChangedBy changed) {
    return runbook.facts(origin.action(), origin.with()).inverse() instanceof Inverse.ByAction by
        ? WrittenInputs.strangerBack(by.with(), origin.with(), call.input(), changed)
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
        .flatMap(
            placed ->
                placed.step() instanceof Step.Action own && own.undo().isEmpty()
                    ? Stream.of(own)
                    : Stream.empty())
        .filter(
            own ->
                runbook.facts(own.action(), own.with()).inverse() instanceof Inverse.ByAction by
                    && by.action().equals(action))
        .toList();
  }
}
