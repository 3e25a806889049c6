package dev.tasuki.starter.drill;

import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.drill.DrillProgress.Ending;
import dev.tasuki.incidents.drill.DrillProgress.Why;
import dev.tasuki.incidents.drill.DrillRecord;
import dev.tasuki.incidents.drill.DrillScenario;
import dev.tasuki.incidents.drill.DrillScore;
import dev.tasuki.incidents.drill.Inject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.values.message.Text;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs a timeline, and puts everything back however it ends. */
public final class DrillsOfTarget implements DrillWorkflow {
  private static final int KEPT = 20;
  private static final Duration LOOK_EVERY = Duration.ofSeconds(30);

  private final Steps steps =
      Workflow.newActivityStub(Steps.class, StarterTasks.retried(Duration.ofSeconds(10)).build());
  private final List<DrillProgress> earlier;
  private Optional<Playing> current = Optional.empty();

  @WorkflowInit
  public DrillsOfTarget(Played before) {
    earlier = new ArrayList<>(before.drills());
  }

  @Override
  public void run(Played before) {
    do {
      Workflow.await(() -> current.isPresent());
      Playing playing = current.orElseThrow();
      if (steps.admit(playing.drill)) {
        playing.play();
        playing.putBack();
        earlier.addFirst(playing.progress(true));
      }
      current = Optional.empty();
    } while (!Workflow.getInfo().isContinueAsNewSuggested());
    Workflow.continueAsNew(drills());
  }

  @Override
  public void play(Signed<DrillRecord> drill) {
    if (current.isEmpty() && earlier.stream().noneMatch(it -> it.id().equals(drill.body().id()))) {
      current = Optional.of(new Playing(drill));
    }
  }

  @Override
  public void abort(String word, String by) {
    current
        .filter(_ -> abortedBy(word))
        .ifPresent(playing -> playing.end(Optional.of(new Ending(Why.ABORTED, Text.literal(by)))));
  }

  @Override
  public boolean abortedBy(String word) {
    return current.filter(playing -> playing.scenario.abortedBy(word)).isPresent();
  }

  @Override
  public boolean absent(String incident, String person) {
    return current
        .filter(it -> it.ending.isEmpty() && it.incident.equals(incident))
        .filter(it -> it.absent.contains(person))
        .isPresent();
  }

  @Override
  public Played drills() {
    return new Played(
        Stream.concat(current.stream().map(it -> it.progress(false)), earlier.stream())
            .limit(KEPT)
            .toList());
  }

  private static Instant now() {
    return Instant.ofEpochMilli(Workflow.currentTimeMillis());
  }

  /** The state of one drill, from its start signal until everything is restored. */
  private final class Playing {
    private final Signed<DrillRecord> drill;
    private final DrillScenario scenario;
    private final Instant started = now();
    private final TreeMap<Integer, String> faults = new TreeMap<>();
    private final List<String> restoring = new ArrayList<>();
    private final List<Text> left = new ArrayList<>();
    private final List<String> absent = new ArrayList<>();
    private int played;
    private String incident = "";
    private Optional<Ending> ending = Optional.empty();
    private Optional<DrillScore> score = Optional.empty();

    Playing(Signed<DrillRecord> drill) {
      this.drill = drill;
      this.scenario = drill.body().scenario();
    }

    /** The end of its time comes first, so that nothing is broken late after an outage. */
    void play() {
      while (ending.isEmpty()) {
        Duration gone = Duration.between(started, now());
        Duration next =
            played < scenario.injects().size()
                ? scenario.injects().get(played).at()
                : scenario.duration();
        if (gone.compareTo(scenario.duration()) >= 0) {
          end(Optional.of(new Ending(Why.TIME_UP, Text.EMPTY)));
        } else if (gone.compareTo(next) >= 0) {
          inject();
        } else if (!Workflow.await(
            Collections.min(List.of(next.minus(gone), LOOK_EVERY)), () -> ending.isPresent())) {
          end(steps.look(step(played)).ending());
        }
      }
    }

    private void inject() {
      // Before users are told, so that it holds once they read it.
      if (scenario.injects().get(played) instanceof Inject.Absence away) {
        absent.add(away.person());
      }
      Done done = steps.inject(step(played));
      if (done.ending().isPresent()) {
        end(done.ending());
        return;
      }
      if (scenario.injects().get(played) instanceof Inject.Fault) {
        faults.put(played, done.made());
      } else if (incident.isEmpty()) {
        incident = done.made();
      }
      played++;
    }

    /** The first reason stands. */
    void end(Optional<Ending> why) {
      ending = ending.or(() -> why);
    }

    /** The last change first: those of the responders who practised, then the faults. */
    void putBack() {
      if (!incident.isEmpty()) {
        score = steps.score(step(played)).score();
        left.addAll(steps.stop(step(played), progress(false)).leftTexts());
      }
      faults.descendingMap().forEach((index, run) -> left.addAll(putBack(index, run)));
    }

    private List<Text> putBack(int index, String run) {
      List<Text> standing = steps.undo(step(index), run).leftTexts();
      if (!(scenario.injects().get(index) instanceof Inject.Fault fault)
          || fault.restore().isEmpty()) {
        return standing;
      }
      Done restore = steps.restore(step(index));
      List<Text> failed = restore.leftTexts();
      if (failed.isEmpty()) {
        restoring.add(restore.made());
        failed = steps.restored(step(index), restore.made()).leftTexts();
      }
      return failed.isEmpty() ? failed : Stream.concat(standing.stream(), failed.stream()).toList();
    }

    private Step step(int inject) {
      return new Step(drill, inject, incident);
    }

    DrillProgress progress(boolean over) {
      return new DrillProgress(
          drill.body().id(),
          scenario.id(),
          scenario.objective(),
          scenario.target(),
          drill.body().organiser().name(),
          started,
          started.plus(scenario.duration()),
          played,
          scenario.injects().size(),
          incident,
          Stream.concat(faults.values().stream(), restoring.stream()).toList(),
          ending,
          score,
          left,
          over);
    }
  }
}
