package dev.tasuki.simulator;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.workflows.failover.SideWatch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The namespace's failover version, and what follows when it rises. */
final class SimulatedFailover {
  private final Scene scene;
  private final List<Instant> times = new ArrayList<>();

  /** The runs that a person has answered since the last failover. */
  private final Set<String> answered = new HashSet<>();

  private long readings;

  /** Its clock never repeats a time, so it reads the namespace whenever a real one would. */
  final SideWatch side;

  SimulatedFailover(Scene scene) {
    this.scene = scene;
    side =
        new SideWatch(
            this::replication,
            Optional.empty(),
            Optional.empty(),
            Journal.NONE,
            scene.clock,
            () -> ++readings);
  }

  Replication replication() {
    return new Replication(true, 1 + times.size(), "side", List.of("side", "other"), times);
  }

  Optional<Instant> last() {
    return replication().changedAt();
  }

  /** The journal of the new side has nothing, all but the last entries, or everything. */
  void happen(int degree) {
    times.add(scene.now());
    answered.clear();
    scene.worker.loseJournal(degree % 3 == 0 ? Integer.MAX_VALUE : degree % 3 == 1 ? degree : 0);
    scene.switches.failOver(replication().version(), Duration.ofSeconds(5L * degree));
  }

  void answered(String run) {
    answered.add(run);
  }

  /** An abort may have been lost, so a run that was open has to ask before any change. */
  boolean isChangeUnasked(ActionCall call) {
    return last().filter(at -> !call.lineage().since().isAfter(at)).isPresent()
        && !answered.contains(call.run().workflowId());
  }
}
