package dev.tasuki.testrunner;

import dev.tasuki.runbook.testing.StepPath;
import dev.tasuki.runbook.testing.StepPaths;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.testrunner.result.CaseLog;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Extracts from a run the values that tests can assert on. */
final class Observation {
  private final StepPaths paths;

  Observation(StepPaths paths) {
    this.paths = paths;
  }

  Observed of(Optional<RunView> view, CaseLog ledger) {
    List<CaseLog.Done> done = ledger.done();
    return new Observed(
        view,
        view.map(run -> run.result().english()).orElse(""),
        paths(done, StepPath.Role.BODY, true),
        undone(done, view),
        done.stream()
            .filter(one -> is(one, StepPath.Role.FINALLY))
            .map(CaseLog.Done::path)
            .toList(),
        ledger.asked(),
        paths(done, StepPath.Role.BODY, false).stream().distinct().toList(),
        view.map(seen -> changes(seen, UndoState.DEBT)).orElse(List.of()),
        view.map(it -> it.results().outputs()).orElseGet(TreeMap::new),
        view.flatMap(seen ->
                seen.progress().ended().map(end -> Duration.between(seen.start().at(), end)))
            // Each call and message takes a millisecond.
            .map(took -> took.truncatedTo(ChronoUnit.SECONDS))
            .orElse(Duration.ZERO),
        ledger.failures(),
        inputs(done),
        times(done));
  }

  private static SortedMap<String, Instant> times(List<CaseLog.Done> done) {
    SortedMap<String, Instant> times = new TreeMap<>();
    done.forEach(one -> one.at().ifPresent(at -> times.putIfAbsent(one.path(), at)));
    return times;
  }

  private static SortedMap<String, SortedMap<String, Object>> inputs(List<CaseLog.Done> done) {
    SortedMap<String, SortedMap<String, Object>> inputs = new TreeMap<>();
    done.forEach(one -> inputs.put(one.path(), one.input()));
    return inputs;
  }

  private boolean is(CaseLog.Done one, StepPath.Role role) {
    return paths.find(one.path()).filter(path -> path.role() == role).isPresent();
  }

  private List<String> paths(List<CaseLog.Done> done, StepPath.Role role, boolean change) {
    return done.stream()
        .filter(one -> one.change() == change && is(one, role))
        .map(CaseLog.Done::path)
        .toList();
  }

  /** In the order in which their undos ran. */
  private List<String> undone(List<CaseLog.Done> done, Optional<RunView> view) {
    List<String> complete = view.map(seen -> changes(seen, UndoState.UNDONE)).orElse(List.of());
    return done.stream()
        .filter(one -> is(one, StepPath.Role.UNDO))
        .map(one -> one.path().substring(0, one.path().lastIndexOf("/undo")))
        .distinct()
        .filter(complete::contains)
        .toList();
  }

  private static List<String> changes(RunView view, UndoState state) {
    return view.changes().stream()
        .filter(change -> change.undo() == state)
        .map(RunChange::path)
        .toList();
  }
}
