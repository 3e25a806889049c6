package dev.tasuki.runs.view;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of the step tree.
 *
 * @param depth 0 for a step of the body
 * @param kind the language's key, such as {@code action}
 * @param action of an action step; otherwise empty
 * @param detailText what a person should know of its state in one line: result, progress, reason of
 *     failure
 * @param link the page of the workflow that the step started last, in Temporal's Web UI
 * @param omitted why responders are not shown it
 */
public record StepView(
    String path,
    int depth,
    String kind,
    String title,
    String action,
    StepState state,
    @WithEnglish("detail") Text detailText,
    int attempts,
    Optional<Instant> started,
    Optional<Instant> ended,
    Optional<String> link,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        Optional<Omission> omitted) {
  /** How the end of a path looks where the runbook gives a step no name. */
  private static final Pattern UNNAMED =
      Pattern.compile(
          "(?:^|/)(?:assert|choose|finish|foreach|parallel|run|set|steps|wait)-[0-9]+$");

  private static final List<Text> BOOKKEEPING =
      List.of(Text.of("guards.reading"), Text.of("run.preparing"), Text.of("evidence.storing"));

  public StepView {
    // It comes from a history, and goes into web pages and terminals.
    link = link.filter(url -> url.matches("https?://[^\\p{C}\\s]+"));
  }

  /** A step without a link. */
  public StepView(
      String path,
      int depth,
      String kind,
      String title,
      String action,
      StepState state,
      Text detailText,
      int attempts,
      Optional<Instant> started,
      Optional<Instant> ended) {
    this(
        path,
        depth,
        kind,
        title,
        action,
        state,
        detailText,
        attempts,
        started,
        ended,
        Optional.empty(),
        Optional.empty());
  }

  public String detail() {
    return detailText.english();
  }

  /** Whether nobody has named it, and nothing is wrong with it: users need not see it. */
  public boolean quiet() {
    boolean untitled = title.isEmpty() || title.equals(path);
    return untitled && action.isEmpty() && unnamed() && !state.bad();
  }

  /** Whether this is the loop item with this name or path. */
  public boolean isItem(String named) {
    return kind.equals("item") && (path.equals(named) || title.equals(path + " " + named));
  }

  boolean unnamed() {
    return UNNAMED.matcher(path).find();
  }

  /**
   * Its detail, unless that only quotes a condition of the runbook, or tells of the bookkeeping
   * around every step.
   */
  public Text detailInWords() {
    return BOOKKEEPING.contains(detailText)
            || Stream.of("run.since", "choice.because", "run.not-yet", "guards.queued")
                .anyMatch(key -> detailText.argumentOf(key, 0).isPresent())
        ? Text.EMPTY
        : detailText;
  }

  /**
   * These steps without the inside of what was skipped and of a block that has not begun, and
   * without the untitled endings that were not taken.
   */
  public static List<StepView> folded(List<StepView> steps) {
    List<StepView> shown = new ArrayList<>();
    int deepest = Integer.MAX_VALUE;
    for (StepView step : steps) {
      if (step.depth <= deepest) {
        boolean idle = step.state == StepState.PENDING || step.state == StepState.SKIPPED;
        if (!idle || !step.kind.equals("finish") || StepHeading.isTitled(step)) {
          shown.add(step);
        }
        boolean closed = step.state == StepState.SKIPPED || (idle && step.kind.equals("block"));
        deepest = closed ? step.depth : Integer.MAX_VALUE;
      }
    }
    return shown;
  }

  /** The same step with another line of detail. */
  public StepView withDetail(Text text) {
    return new StepView(
        path, depth, kind, title, action, state, text, attempts, started, ended, link, omitted);
  }

  /** The same step in a run that has ended, where nothing is pending any more. */
  StepView afterTheEnd() {
    return state == StepState.PENDING ? withState(StepState.NOT_RUN) : this;
  }

  StepView withState(StepState last) {
    return new StepView(
        path,
        depth,
        kind,
        title,
        action,
        last,
        detailText,
        attempts,
        started,
        ended,
        link,
        omitted);
  }

  public StepView withOmission(Optional<Omission> reason) {
    return new StepView(
        path,
        depth,
        kind,
        title,
        action,
        state,
        detailText,
        attempts,
        started,
        ended,
        link,
        reason);
  }
}
