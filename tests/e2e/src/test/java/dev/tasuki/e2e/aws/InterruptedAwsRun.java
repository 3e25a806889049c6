package dev.tasuki.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * One run whose change and whose undo are interrupted, and the person who answers its questions
 * truthfully.
 */
final class InterruptedAwsRun {
  /** Each has an account of its own, by which the fake knows its requests. */
  record PlannedAwsRun(AwsChangeCase change, AwsInterruption interruption, String account) {
    @Override
    public String toString() {
      return change.operation() + " " + interruption;
    }
  }

  private final AwsRunsSandbox world;
  private final PlannedAwsRun plan;
  private final String id;
  private final Set<String> askedAbout = ConcurrentHashMap.newKeySet();

  InterruptedAwsRun(AwsRunsSandbox world, PlannedAwsRun plan) {
    this.world = world;
    this.plan = plan;
    world.aws().play(plan.change().scenario(plan.account()));
    this.id = world.begin(plan.change().runbookId(), plan.account());
  }

  PlannedAwsRun plan() {
    return plan;
  }

  void awaitGate() {
    RunView view =
        world
            .watch()
            .await(id, "asks", now -> !now.open().approvals().isEmpty() || standsStill(now));
    assertThat(view.open().approvals()).as("%s: %s", plan, view).hasSize(1);
    assertThat(effects()).as("%s before its approval", plan).isEmpty();
  }

  void approve() {
    world.watch().approve(id);
  }

  /** Sees the change through, up to the last order before its undo is sent. */
  void finishChange() {
    RunView view = answerApprovalRequests(plan.change());
    assertThat(view.open().held())
        .as("%s: %s", plan, view)
        .extracting(HeldStep::path)
        .containsExactly("stop");
    assertThat(effects()).as("%s", plan).containsExactly(plan.change().operation());
    if (undoNeedsAnOrder()) {
      world.order(id, view.open().held().getFirst(), WayOn.UNDO);
      RunView asking = awaitStandstill();
      assertThat(asking.open().held())
          .as("%s: %s", plan, asking)
          .extracting(HeldStep::code)
          .containsExactly(RunbookError.UNDO_ASKED.id());
    }
  }

  void undo() {
    world.order(
        id,
        awaitStandstill().open().held().getFirst(),
        undoNeedsAnOrder() ? WayOn.RETRY : WayOn.UNDO);
  }

  void finishUndo() {
    RunView end = answerApprovalRequests(plan.change().undo().orElse(plan.change()));
    assertThat(end.state()).as("%s: %s", plan, end).isEqualTo(RunState.FAILED);
    List<AwsChangeCase> steps =
        Stream.concat(Stream.of(plan.change()), plan.change().undo().stream()).toList();
    assertThat(effects())
        .as("%s: %s", plan, end)
        .isEqualTo(steps.stream().map(AwsChangeCase::operation).toList());
    assertThat(end.changes()).as("%s", plan).isNotEmpty().allMatch(RunChange::certain);
    for (AwsChangeCase step : steps) {
      if (step.needsAPerson(plan.interruption() != AwsInterruption.KILLED_BEFORE)) {
        assertThat(askedAbout).as("%s", plan).contains(step.operation());
      }
    }
  }

  private boolean undoNeedsAnOrder() {
    return plan.change().row().inverse() instanceof Inverse.ByAction by
        && (by.asked()
            || plan.change().undo().orElseThrow().row().risk().compareTo(Risk.DANGEROUS) >= 0);
  }

  private RunView answerApprovalRequests(AwsChangeCase step) {
    RunView view = awaitStandstill();
    while (answer(step, view)) {
      askedAbout.add(step.operation());
      view = awaitStandstill();
    }
    return view;
  }

  void answerIfAsked(AwsChangeCase step) {
    answer(step, view());
  }

  /** Whether there was a question. */
  private boolean answer(AwsChangeCase step, RunView view) {
    if (view.open().held().stream().noneMatch(HeldStep::unknown)) {
      return false;
    }
    boolean happened = effects().contains(step.operation());
    assertThat(step.needsAPerson(happened))
        .as("%s has to ask: %s", plan, view.open().held())
        .isTrue();
    world.order(id, view.open().held().getFirst(), happened ? WayOn.DONE : WayOn.RETRY);
    return true;
  }

  RunView view() {
    return world.watch().await(id, "is shown", _ -> true);
  }

  /** A run with nothing to undo ends in spite of the pause. */
  void awaitPause() {
    RunView view =
        world
            .watch()
            .await(id, "is paused", now -> now.state() == RunState.PAUSED || standsStill(now));
    assertThat(view.open().held()).as("%s", plan).isEmpty();
  }

  private RunView awaitStandstill() {
    return world.watch().await(id, "is held or ends", InterruptedAwsRun::standsStill);
  }

  private static boolean standsStill(RunView view) {
    return !view.open().held().isEmpty() || view.state().ended();
  }

  private List<String> effects() {
    return Splitter.on(' ')
        .omitEmptyStrings()
        .splitToList(world.aws().resource("targets/" + plan.account()).path("effects").asText());
  }
}
