package dev.tasuki.runs.follow;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import java.util.ArrayList;
import java.util.List;

/** A step that is shown, with the shown steps inside it. */
record FollowedStep(StepHeading heading, List<FollowedStep> inside) {

  /**
   * The steps at the top of a run.
   *
   * @param samples whether to keep the items of a folded loop. Which of them a view has is a matter
   *     of chance, unless the user has named one.
   */
  static List<FollowedStep> of(RunView run, List<StepHeading> headings, boolean samples) {
    return siblings(headings.stream().filter(it -> samples || !isSample(run, it.step())).toList());
  }

  private static boolean isSample(RunView run, StepView step) {
    return run.leftOut().isPresent()
        && run.loops().stream().anyMatch(loop -> step.path().startsWith(loop.path() + "."));
  }

  private static List<FollowedStep> siblings(List<StepHeading> headings) {
    List<FollowedStep> steps = new ArrayList<>();
    int at = 0;
    while (at < headings.size()) {
      int end = at + 1;
      while (end < headings.size() && headings.get(end).depth() > headings.get(at).depth()) {
        end++;
      }
      steps.add(new FollowedStep(headings.get(at), siblings(headings.subList(at + 1, end))));
      at = end;
    }
    return steps;
  }

  StepView step() {
    return heading.step();
  }

  StepState state() {
    return step().state();
  }

  /** Whether it has begun and not ended. */
  boolean isOpen() {
    return switch (state()) {
      case RUNNING, WAITING, HELD -> true;
      case UNKNOWN -> step().ended().isEmpty();
      case PENDING, DONE, SKIPPED, FAILED, TIMED_OUT, DENIED, NOT_RUN -> false;
    };
  }

  boolean hasTroubleInside() {
    return inside.stream().anyMatch(it -> it.state().bad() || it.hasTroubleInside());
  }
}
