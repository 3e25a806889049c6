package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The progress messages of running attempts, overlaid on the interpreter's view. */
final class LiveLines {
  private static final int LONGEST = 300;
  private static final int MOST = 100;

  private final SortedMap<String, Text> lines = new TreeMap<>();
  private final SortedSet<String> newFailures = new TreeSet<>();

  /** Why each call keeps failing, by its id, for the step that waits for it. */
  private final SortedMap<String, LiveLine> failures = new TreeMap<>();

  private boolean news;

  /** A line replaces the earlier one of its step. */
  void add(LiveLine said) {
    Text line = said.lineText().cut(LONGEST);
    if (lines.containsKey(said.step()) || lines.size() < MOST) {
      news |= !line.equals(lines.put(said.step(), line));
      if (said.failure()) {
        newFailures.add(said.step());
      }
    }
  }

  /** Whether something has been said since the last look. */
  boolean news() {
    return news;
  }

  /** They are about to be shown; those of steps that do not run any more are forgotten. */
  void keep(Interpreter run) {
    news = false;
    if (run.memory().follows(RuleChange.FAILING_CALLS_SAY_WHY)) {
      for (String path : newFailures) {
        Text why = Objects.requireNonNull(lines.remove(path));
        run.callsAbout(path).forEach((id, waiting) -> failures.put(id, new LiveLine(waiting, why)));
      }
    }
    newFailures.clear();
    failures.keySet().removeIf(id -> !run.awaits(id));
    lines.keySet().removeIf(path -> !run.runs(path));
  }

  /** The view with the lines of those steps that run; changes nothing, as a query may not. */
  RunView over(RunView view) {
    if (lines.isEmpty() && failures.isEmpty()) {
      return view;
    }
    List<StepView> steps = new ArrayList<>();
    SortedMap<String, Text> failing = new TreeMap<>();
    failures.values().forEach(it -> failing.put(it.step(), it.lineText()));
    // The steps of a guard are not in the view.
    Text now = failing.values().stream().findFirst().orElse(view.progress().nowText());
    for (StepView step : view.steps()) {
      Optional<Text> line =
          Optional.ofNullable(lines.get(step.path()))
              .filter(_ -> runs(step, step.path()))
              .or(() -> Optional.ofNullable(failing.get(step.path())));
      steps.add(line.map(step::withDetail).orElse(step));
      now = line.map(said -> Text.join(": ", step.title(), said)).orElse(now);
    }
    return view.withProgress(now, steps);
  }

  private static boolean runs(StepView step, String path) {
    return step.path().equals(path) && step.state() == StepState.RUNNING;
  }
}
