package dev.tasuki.starter.console.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.ShownSteps;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A step in the timeline of a run.
 *
 * @param depth among the steps that are shown
 * @param from where its bar begins, in thousandths of the run so far
 * @param width of its bar likewise; 0 for a step that has not begun
 * @param child the id of the run that it has started
 */
public record StepRow(
    StepView step,
    int depth,
    String title,
    Optional<Duration> took,
    long from,
    long width,
    Optional<String> child) {
  private static final int WHOLE = 1_000;
  private static final int NARROWEST = 12;

  static List<StepRow> of(RunView run, PageWords words) {
    Instant end = run.progress().ended().orElse(words.now());
    long total = Math.max(1, Duration.between(run.start().at(), end).toMillis());
    return ShownSteps.of(run, words.language(), words::withLocalTimes).stream()
        .map(heading -> {
          StepView step = heading.step();
          Optional<Duration> took =
              step.started().map(at -> Duration.between(at, step.ended().orElse(end)));
          long from =
              Duration.between(run.start().at(), step.started().orElse(end)).toMillis()
                  * WHOLE
                  / total;
          long width =
              took.map(it -> Math.max(NARROWEST, it.toMillis() * WHOLE / total)).orElse(0L);
          return new StepRow(
              step,
              heading.depth(),
              capitalised(step, heading.text()),
              took,
              Math.clamp(from, 0, WHOLE - NARROWEST),
              width,
              child(run, step));
        })
        .toList();
  }

  /** A wait that ran out is no failure in a run that has gone on from it. */
  public Tone tone(RunView run) {
    boolean passed =
        step.state() == StepState.TIMED_OUT
            && run.steps().stream()
                .dropWhile(other -> !other.path().equals(step.path()))
                .anyMatch(later -> later.state() == StepState.DONE);
    return passed && Tone.ofRun(run.shownState(), run.start().mode().word()) != Tone.BAD
        ? Tone.SKIPPED
        : Tone.of(step.state());
  }

  /** What the step says of itself; a run that it has started is called by the step's name. */
  public String detail(RunView run, PageWords words) {
    String said = words.said(StepTitles.of(run).in(step.detailInWords()));
    return child.map(id -> said.replace(id, id.substring(id.lastIndexOf(':') + 1))).orElse(said);
  }

  private static Optional<String> child(RunView run, StepView step) {
    return Stream.of(step.detail().split(" ", -1))
        .filter(id -> step.kind().equals("run") && id.startsWith(run.id() + ":"))
        .findFirst();
  }

  /** What the step with this path is called; the path if the run does not show it. */
  public static String title(RunView run, String path, Locale language) {
    return run.steps().stream()
        .filter(step -> step.path().equals(path))
        .findFirst()
        .map(step -> capitalised(step, StepHeading.text(run, step, language)))
        .orElseGet(() -> StepHeading.named(run, path, language));
  }

  /**
   * The words for a kind of step also stand within sentences, so they begin with a small letter.
   */
  private static String capitalised(StepView step, String text) {
    boolean byKind =
        !StepHeading.isTitled(step) && step.action().isEmpty() && !step.kind().equals("item");
    return byKind && !text.isEmpty()
        ? text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1)
        : text;
  }
}
