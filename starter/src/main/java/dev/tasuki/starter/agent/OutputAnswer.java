package dev.tasuki.starter.agent;

import dev.tasuki.protocol.api.Links;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.run.StepOutput;
import dev.tasuki.starter.output.LatestOutput;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.ShortList;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@code get_output}.
 *
 * @param complete false if steps or lines are left out
 * @param whole where a user reads all that is kept; absent if nothing is left out
 */
record OutputAnswer(
    String run, String state, boolean complete, Optional<String> whole, Texts untrusted) {
  private static final int MOST_LINES = 400;
  private static final int ROOM = 24_000;
  private static final int LINE = 400;
  private static final int MOST_EFFECTS = 20;

  record Texts(List<Step> steps) {}

  record Step(
      String step,
      String title,
      Optional<StepState> state,
      Optional<String> place,
      List<String> summary,
      List<String> lines,
      boolean truncated) {
    static Step of(StepOutput output) {
      return new Step(
          output.step(),
          Bounded.line(output.title(), LINE),
          output.state(),
          Optional.of(Bounded.line(output.place(), LINE)).filter(place -> !place.isEmpty()),
          ShortList.of(
              output.summary().stream().map(it -> Bounded.line(it, LINE)).toList(), MOST_EFFECTS),
          output.lines(),
          output.cut());
    }
  }

  static OutputAnswer of(LatestOutput output, Links links) {
    int count = output.steps().size();
    List<Step> steps =
        output.steps().stream()
            .map(step -> Step.of(step.within(MOST_LINES / count, ROOM / count)))
            .toList();
    boolean complete = !output.more() && steps.stream().noneMatch(Step::truncated);
    String run = output.run().id();
    String whole = links.console().map(page -> page + "/output").orElse("tasuki logs " + run);
    return new OutputAnswer(
        run,
        output.run().state().word(),
        complete,
        Optional.of(whole).filter(_ -> !complete),
        new Texts(steps));
  }
}
