package dev.tasuki.runs.follow;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepTreeText;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.run.RunCard;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One run as the lines of a log. A step has a line when it ends or is held, and a long step has one
 * while it is under way.
 */
final class StepLog {
  private static final String INDENT = "  ";
  private static final Duration LONG = Duration.ofSeconds(5);

  private final RunText.Style style;
  private final StepTreeText text;
  private final boolean samples;
  private final String prefix;
  private final Set<List<Object>> told = new HashSet<>();
  private final Map<List<Object>, Instant> firstSeen = new HashMap<>();
  private final Map<String, Instant> counted = new HashMap<>();
  private RunState state = RunState.RUNNING;

  /**
   * A log without lines.
   *
   * @param samples as {@link FollowedStep#of}
   * @param prefix tells the steps of a child run from the others
   */
  StepLog(RunText.Style style, boolean samples, String prefix) {
    this.style = style;
    this.text = new StepTreeText(style);
    this.samples = samples;
    this.prefix = prefix;
  }

  /** The lines since the last call. */
  List<String> news(RunView run, Instant now) {
    List<String> lines = new ArrayList<>();
    FollowedStep.of(run, text.headings(run), samples)
        .forEach(step -> add(lines, run, step, "", now));
    for (LoopCard loop : LoopCard.of(run, style.language(), style::local)) {
      if (hasNewCounts(run, loop, now)) {
        lines.add(TerminalText.line(loop.headline()));
      }
    }
    if (run.state() != state
        && (run.state() == RunState.PAUSED || run.state() == RunState.UNDOING)) {
      lines.add(TerminalText.line(RunCard.of(run, style.language(), style::local).now()));
    }
    state = run.state();
    return lines.stream().map(line -> INDENT + prefix + line).toList();
  }

  /** The lines of several loop items interleave, so each names its item. */
  private void add(List<String> lines, RunView run, FollowedStep step, String items, Instant now) {
    boolean isItem = step.step().kind().equals("item");
    String inner = isItem ? items + step.heading().text() + ": " : items;
    step.inside().forEach(it -> add(lines, run, it, inner, now));
    if (isDue(run, step, now) && told.add(occasion(step.step()))) {
      lines.add(items + text.progress(run, step.heading()));
    }
  }

  private boolean isDue(RunView run, FollowedStep followed, Instant now) {
    StepView step = followed.step();
    if (step.path().isEmpty()) {
      // The closing line about missing systems grows while the run is open.
      return run.state().ended();
    }
    boolean isGroup = !followed.inside().isEmpty();
    return switch (step.state()) {
      case PENDING, NOT_RUN -> false;
      case DONE, SKIPPED -> !isGroup;
      case FAILED, TIMED_OUT, DENIED, UNKNOWN, HELD -> !followed.hasTroubleInside();
      case RUNNING -> !isGroup && isLong(step, now);
      case WAITING -> !step.detailInWords().isEmpty() && !asks(run, step) && isLong(step, now);
    };
  }

  /** Its request or form is printed in its place. */
  private static boolean asks(RunView run, StepView step) {
    return run.open().approvals().stream().anyMatch(it -> it.gate().equals(step.path()))
        || run.open().forms().stream().anyMatch(it -> it.path().equals(step.path()));
  }

  private boolean isLong(StepView step, Instant now) {
    Instant since = firstSeen.computeIfAbsent(List.of(step.path(), step.state()), _ -> now);
    return !now.isBefore(since.plus(LONG));
  }

  /** A step that is retried can fail again, and one that keeps failing says why once. */
  private static List<Object> occasion(StepView step) {
    int attempts = step.state().bad() ? step.attempts() : Math.min(step.attempts(), 2);
    return List.of(step.path(), step.state(), step.state() == StepState.DONE ? 0 : attempts);
  }

  private boolean hasNewCounts(RunView run, LoopCard card, Instant now) {
    int waiting = card.loop().count(ItemState.WAITING);
    boolean rests =
        card.loop().count(ItemState.RUNNING) == 0
            && (waiting == 0 || run.state() != RunState.RUNNING);
    Instant last = counted.get(card.loop().path());
    boolean isNew =
        waiting < card.loop().total()
            && !run.state().ended()
            && (rests || last == null || !now.isBefore(last.plus(LONG)))
            && told.add(List.of(card.loop().path(), card.headline()));
    if (isNew) {
      counted.put(card.loop().path(), now);
    }
    return isNew;
  }
}
