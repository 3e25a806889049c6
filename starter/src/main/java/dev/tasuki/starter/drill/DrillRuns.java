package dev.tasuki.starter.drill;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.incidents.drill.DrillRecord;
import dev.tasuki.incidents.drill.Inject;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The runs of a drill: starts its faults hidden, and has runs take their changes back. */
@Singleton
final class DrillRuns {
  private final IncidentSettings settings;
  private final TargetLookup targets;
  private final Runbooks runbooks;
  private final Runs runs;
  private final Decisions decisions;

  DrillRuns(TasukiConfiguration configuration, Runbooks runbooks, Runs runs, Decisions decisions) {
    this.targets = new TargetLookup(configuration);
    this.runbooks = runbooks;
    this.settings = configuration.incidents();
    this.runs = runs;
    this.decisions = decisions;
  }

  /** Refuses what a start would refuse, before anything is broken. */
  void check(Person organiser, Inject.Start start) {
    var _ = runs.plan(organiser, request(start));
  }

  /** The id of the run; the same key gives the same run. */
  String start(DrillRecord drill, Inject.Start start, String key) {
    return runs.startHidden(
            drill.organiser(), request(start), drill.id() + "-" + key, drill.organisers())
        .id();
  }

  /** Where a run takes place: that of a runbook for accounts, named a cluster, in its account. */
  Target target(Inject.Start start) {
    Target named = targets.find(start.target()).orElseThrow(DrillControl::foreign);
    return runbooks.get(start.runbook()).definition().target() == TargetKind.ACCOUNT
        ? targets.find(named.account()).orElse(named)
        : named;
  }

  private StartRequest request(Inject.Start start) {
    return new StartRequest(
        start.runbook(),
        Optional.of(target(start).name()),
        start.parameters(),
        Optional.of(Mode.EXECUTE.word()),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(true));
  }

  /**
   * Stops the runs of those who practised. What a run has finished is their recovery, and stays.
   */
  List<Text> stop(DrillRecord drill, List<IncidentRun> ofIncident) {
    List<Text> left = new ArrayList<>();
    boolean busy = false;
    for (IncidentRun run : ofIncident.reversed()) {
      if (Bookkeeping.is(run)) {
        continue;
      }
      try {
        if (run.open() || run.changes().stream().anyMatch(it -> it.undo() == UndoState.DEBT)) {
          RunView view = aborted(drill, run.id());
          busy |= busy(view);
          left.addAll(
              standing(view, change -> change.undo() == UndoState.DEBT || !change.certain()));
        }
      } catch (RunbookException e) {
        if (e.error().category().passing()) {
          throw e;
        }
        left.add(Text.of("drill.run-not-stopped", run.id(), e.error().id()));
      }
    }
    if (busy) {
      throw StarterTasks.notYet();
    }
    return left;
  }

  /**
   * What stands of a fault once its run is undone. A step without undo has said why it needs none.
   */
  List<Text> undo(DrillRecord drill, String run) {
    RunView view = aborted(drill, run);
    if (busy(view)) {
      throw StarterTasks.notYet();
    }
    return standing(
        view,
        change ->
            !change.certain()
                || (change.undo() != UndoState.UNDONE && change.undo() != UndoState.NONE));
  }

  /** Empty if the run has ended well. It may wait for an approval, and this with it. */
  List<Text> restored(DrillRecord drill, String run) {
    RunView view = runs.page(drill.organiser(), run).view();
    if (busy(view)) {
      throw StarterTasks.notYet();
    }
    return view.state().good()
        ? List.of()
        : List.of(Text.of("drill.not-restored", run, view.state().word()));
  }

  private RunView aborted(DrillRecord drill, String run) {
    RunView view = runs.page(drill.organiser(), run).view();
    if (view.target().isPlace() && !settings.forDrills(view.target().name())) {
      throw DrillControl.foreign();
    }
    if (!view.state().ended()) {
      try {
        var _ =
            decisions.command(
                drill.organiser(),
                run,
                new CommandRequest(
                    "", 0, WayOn.ABORT, true, Text.of("drill.is-over").english(), drill.id()));
      } catch (RunbookException e) {
        // It may have ended meanwhile.
        if (!runs.page(drill.organiser(), run).view().state().ended()) {
          throw e;
        }
      }
      return runs.page(drill.organiser(), run).view();
    }
    return view;
  }

  /**
   * A run that is held for a failed rollback or an unknown outcome waits for a person, and the
   * drill does not.
   */
  private static boolean busy(RunView view) {
    return !view.state().ended()
        && (view.state() != RunState.HELD
            || view.changes().stream()
                .noneMatch(it -> it.undo() == UndoState.DEBT || !it.certain()));
  }

  private static List<Text> standing(RunView view, Predicate<RunChange> stands) {
    return ShortList.ofTexts(
        view.changes().stream()
            .filter(change -> !Bookkeeping.is(change.action()) && stands.test(change))
            .map(change ->
                Text.of("drill.not-rolled-back", view.id(), Bounded.line(change.what(), 200)))
            .toList(),
        20);
  }
}
