package dev.tasuki.e2e.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.process.Application;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Holds a run at each moment of a stack and a playbook, and lets one kill hit them all. */
final class KillRound {
  enum Victim {
    WORKER,
    /** The starter and Temporal. */
    SERVER,
    /** OpenTofu or Ansible, but not what it has started; or the script around it. */
    TOOL,
    HOST
  }

  /**
   * Where a run is held.
   *
   * @param process the file on the host with the id of what {@link Victim#TOOL} kills
   */
  private record Moment(String runbook, String stall, String process) {
    boolean isInChange() {
      return process.endsWith(".change");
    }

    boolean leavesSomethingRunning() {
      return isInChange() && (process.startsWith("script") || !stall.endsWith("-change"));
    }
  }

  private static final String GATE = "gate";

  private static final List<Moment> MOMENTS =
      List.of(
          new Moment(StackRun.STACK, "before-preview", "tool.preview"),
          new Moment(StackRun.STACK, "after-preview", "tool.preview"),
          new Moment(StackRun.STACK, "before-change", "tool.change"),
          new Moment(StackRun.STACK, "first", "tool.change"),
          new Moment(StackRun.STACK, "second", "tool.change"),
          new Moment(StackRun.STACK, "after-change", "tool.change"),
          new Moment(StackRun.PLAYBOOK, "after-preview", "tool.preview"),
          new Moment(StackRun.PLAYBOOK, "restart", "tool.change"));

  private final StackHost world;
  private final Victim victim;
  private final Map<Moment, StackRun> runs = new LinkedHashMap<>();

  KillRound(StackHost world, Victim victim) {
    this.world = world;
    this.victim = victim;
  }

  void play() throws IOException {
    if (victim == Victim.WORKER) {
      world.sandbox.startAsProcess(Application.WORKER);
    } else if (victim == Victim.SERVER) {
      world.sandbox.startAsProcess(Application.STARTER);
    }
    MOMENTS.forEach(this::begin);
    if (victim == Victim.TOOL) {
      begin(new Moment(StackRun.STACK, "first", "script.change"));
      begin(new Moment(StackRun.PLAYBOOK, "restart", "script.change"));
    } else {
      begin(new Moment(StackRun.STACK, GATE, ""));
    }
    runs.forEach(KillRound::reach);

    kill();

    // The other runs go all the way meanwhile, so these have had the time to go on too early.
    List<StackRun> waiting =
        runs.keySet().stream()
            .filter(moment -> victim == Victim.TOOL && moment.leavesSomethingRunning())
            .map(runs::get)
            .toList();
    finish(runs.values().stream().filter(run -> !waiting.contains(run)).toList());
    for (StackRun run : waiting) {
      assertThat(run.now()).as(run.name()).matches(view -> !StackRun.isAtRest(view));
    }
    finish(waiting);
  }

  private void begin(Moment moment) {
    String name = victim.name().toLowerCase(Locale.ROOT) + "-" + runs.size() + "-" + moment.stall();
    StackRun.prepare(world, name, moment.stall());
    runs.put(moment, StackRun.begin(world, moment.runbook(), name, Map.of()));
  }

  private static void reach(Moment moment, StackRun run) {
    if (moment.stall().equals(GATE)) {
      var _ = run.request();
      return;
    }
    if (moment.isInChange()) {
      run.approve();
    }
    run.awaitStall();
  }

  private void kill() throws IOException {
    switch (victim) {
      case WORKER -> {
        world.sandbox.killWorker();
        world.sandbox.startWorker();
      }
      case SERVER -> {
        world.sandbox.killStarter();
        world.sandbox.killTemporal();
        world.sandbox.startTemporal();
        world.sandbox.startStarter();
      }
      case TOOL ->
          runs.forEach((moment, run) -> run.onHost("kill -9 $(cat " + moment.process() + ")"));
      case HOST -> world.reboot();
    }
  }

  private void finish(List<StackRun> some) {
    some.forEach(run -> run.onHost("rm stall.*"));
    for (StackRun run : some) {
      RunView end = run.attend();
      System.out.printf("%s: %s, %s%n", run.name(), end.state(), run.ledger());
      assertThat(end.state()).as("%s", end).isEqualTo(RunState.DONE);
      run.assertOnlyApprovedWorkAndNoOverlap();
      assertThat(run.ledger()).anyMatch(line -> line.matches("work (second|restart) .*"));
      if (victim == Victim.WORKER || victim == Victim.SERVER) {
        assertThat(run.ledger()).as("it has only reconnected").doesNotHaveDuplicates();
      }
    }
  }
}
