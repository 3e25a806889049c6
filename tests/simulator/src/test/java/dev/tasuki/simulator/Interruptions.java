package dev.tasuki.simulator;

import dev.tasuki.runs.signed.SwitchScope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The faults and commands that can hit a run at any moment. */
record Interruptions(Scene scene, String run, int degree) {
  static final List<Deviation> ALL =
      Stream.<Deviation>concat(Fault.AT_ANY_MOMENT.stream(), Command.AT_ANY_MOMENT.stream())
          .toList();

  static final List<Deviation> WITHOUT_STANDING =
      ALL.stream().filter(it -> !it.word().endsWith("-standing")).toList();

  void cause(Deviation what, String point) {
    boolean happened =
        switch (what) {
          case Fault fault -> cause(fault);
          case Command command -> give(command);
        };
    if (happened) {
      scene.occurred(what, point);
    }
  }

  /** From 10 seconds to 24 minutes. */
  static Duration length(int degree) {
    return Duration.ofSeconds(10L * degree * degree);
  }

  private boolean cause(Fault fault) {
    String host = List.of("a", "a", "b", "c").get(degree % 4);
    switch (fault) {
      case HOST_DOWN -> {
        scene.targets.takeDown(host, scene.now().plus(length(degree)));
        scene.disturbFor(length(degree));
      }
      case HOST_DEAD -> {
        scene.hosts.reboot(host);
        scene.targets.takeDown(host, Instant.MAX);
      }
      case HOST_REBOOTS -> scene.hosts.reboot(host);
      case SETTINGS_CHANGE -> scene.worker.changeSettings();
      case FILE_EDITED -> scene.hosts.editCalledFile(host);
      case APPROVER_LEAVES -> {
        scene.worker.departed.add(Responders.APPROVERS.getFirst());
        scene.standing.ifPresent(it -> it.departs(Responders.APPROVERS.getFirst()));
      }
      case TARGET_DRIFTS -> scene.targets.version++;
      default -> {
        return scene.engine.suffer(fault, run, degree);
      }
    }
    return true;
  }

  private boolean give(Command command) {
    return switch (command) {
      case PAUSE_RUN -> scene.switches.pause(SwitchScope.RUN, run.split(":", 2)[0], length(degree));
      case PAUSE_TARGET -> scene.switches.pause(SwitchScope.TARGET, "prod", length(degree));
      case FREEZE -> scene.switches.freeze(length(degree));
      case CANCEL_IN_TEMPORAL -> {
        scene.engine.cancel(run);
        yield true;
      }
      case SKIP_WAITING_ITEM -> scene.responders.skipWaitingItem(run, degree);
      case GRANT_STANDING -> scene.standing.filter(it -> it.grant(run, degree)).isPresent();
      case RENEW_STANDING -> scene.standing.filter(it -> it.renew(run)).isPresent();
      case REVOKE_STANDING -> scene.standing.filter(it -> it.revoke(run)).isPresent();
      case TAKE_LOCK -> scene.responders.takeLock(run);
      default -> scene.responders.abort(run, command == Command.ABORT_AND_UNDO);
    };
  }
}
