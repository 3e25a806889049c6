package dev.tasuki.cli.local;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.run.OutputWatch;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepTreeText;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopCard;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Prints a line whenever a step has news, and each line of its scripts once. */
final class StepNews {
  private static final Set<StepState> QUIET =
      Set.of(StepState.PENDING, StepState.SKIPPED, StepState.NOT_RUN);

  /** A step that polls has another detail each time. */
  private static final Duration BETWEEN_DETAILS = Duration.ofSeconds(30);

  private static final Duration BETWEEN_COUNTS = Duration.ofSeconds(5);

  private final Terminal terminal;
  private final Api api;
  private final StepTreeText steps;
  private final Map<String, OutputWatch> scripts = new HashMap<>();
  private final Map<String, Shown> shown = new HashMap<>();

  private record Shown(StepState state, String line, Instant at) {}

  StepNews(Terminal terminal, Api api) {
    this.terminal = terminal;
    this.api = api;
    this.steps = new StepTreeText(terminal.runStyle(false));
  }

  void show(RunPage page) {
    RunView run = page.view();
    scripts
        .computeIfAbsent(run.id(), _ -> new OutputWatch(api, terminal, terminal.language()))
        .liveLines(page)
        .forEach(line -> terminal.out().println("    " + line));
    terminal.out().flush();
    Instant now = terminal.clock().instant();
    for (StepHeading heading : steps.headings(run)) {
      String key = run.id() + " " + heading.step().path();
      Shown next = new Shown(heading.step().state(), steps.progress(run, heading), now);
      if (!QUIET.contains(next.state())
          && !isSample(run, heading.step())
          && isNews(Optional.ofNullable(shown.get(key)), next)) {
        shown.put(key, next);
        String child = run.reasonNamesRun() ? "  [" + run.runbook() + "]" : "";
        terminal.show(child + next.line() + "\n");
      }
    }
    for (LoopCard loop : LoopCard.of(run, terminal.language(), UnaryOperator.identity())) {
      showCounts(run.id() + " items " + loop.loop().path(), loop, now);
    }
  }

  /**
   * Which items a folded view shows is a matter of chance, so their loop reports counts instead.
   */
  private static boolean isSample(RunView run, StepView step) {
    return run.leftOut().isPresent()
        && run.loops().stream().anyMatch(loop -> step.path().startsWith(loop.path() + "."));
  }

  private void showCounts(String key, LoopCard loop, Instant now) {
    Shown last = shown.get(key);
    boolean rests = loop.loop().count(ItemState.RUNNING) == 0;
    if (last == null
        || (!last.line().equals(loop.headline())
            && (rests || now.isAfter(last.at().plus(BETWEEN_COUNTS))))) {
      shown.put(key, new Shown(StepState.RUNNING, loop.headline(), now));
      terminal.show("    " + TerminalText.line(loop.headline()) + "\n");
    }
  }

  private static boolean isNews(Optional<Shown> last, Shown next) {
    return last.isEmpty()
        || last.get().state() != next.state()
        || (!last.get().line().equals(next.line())
            && next.at().isAfter(last.get().at().plus(BETWEEN_DETAILS)));
  }
}
