package dev.tasuki.starter.console.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A step in the timeline of a run.
 *
 * @param from where its bar begins, in thousandths of the run so far
 * @param width of its bar likewise; 0 for a step that has not begun
 */
public record StepRow(StepView step, String title, Optional<Duration> took, long from, long width) {
  private static final int WHOLE = 1_000;
  private static final int NARROWEST = 12;

  static List<StepRow> of(RunView run, Instant now) {
    Instant end = run.ended().orElse(now);
    long total = Math.max(1, Duration.between(run.started(), end).toMillis());
    return StepView.folded(run.steps()).stream()
        .filter(step -> !step.quiet())
        .map(
            step -> {
              Optional<Duration> took =
                  step.started().map(at -> Duration.between(at, step.ended().orElse(end)));
              long from =
                  Duration.between(run.started(), step.started().orElse(end)).toMillis()
                      * WHOLE
                      / total;
              long width =
                  took.map(it -> Math.max(NARROWEST, it.toMillis() * WHOLE / total)).orElse(0L);
              return new StepRow(
                  step, title(step), took, Math.clamp(from, 0, WHOLE - NARROWEST), width);
            })
        .toList();
  }

  /** The title of the step with this path; the path if it has none. */
  public static String title(RunView run, String path) {
    return run.steps().stream()
        .filter(step -> step.path().equals(path))
        .findFirst()
        .map(StepRow::title)
        .orElse(path);
  }

  private static String title(StepView step) {
    boolean untitled = step.title().isEmpty() || step.title().equals(step.path());
    return untitled ? step.path().substring(step.path().lastIndexOf('/') + 1) : step.title();
  }
}
