package dev.tasuki.worker.pause;

import dev.tasuki.activities.dispatch.Switches;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The freezes of this worker's configuration, and those that users declared. */
public final class FreezeCalendar {
  private static final Logger LOG = LoggerFactory.getLogger(FreezeCalendar.class);

  /** How long an approver's exemption from a freeze stays valid. */
  private static final Duration OLDEST = Duration.ofDays(1);

  private final List<Freeze> configured;
  private final Verifier verifier;
  private final InstantSource clock;
  private final FreezeMemory declared;

  public FreezeCalendar(List<Freeze> configured, Verifier verifier, InstantSource clock) {
    this.configured = List.copyOf(configured);
    this.verifier = verifier;
    this.clock = clock;
    this.declared = new FreezeMemory(verifier);
  }

  /** A freeze that is on, and when it ends; {@link Instant#MAX} for when it is lifted. */
  record On(Freeze freeze, Instant until) {}

  /** All freezes, now that this board has been read. */
  List<Freeze> all(Switchboard board) {
    return Stream.concat(configured.stream(), declared.believe(board, clock.instant()).stream())
        .toList();
  }

  /** The freeze that keeps somebody from changing something in a place now. */
  Optional<On> stopping(Switches.Change change, Target place, List<Freeze> freezes) {
    Instant now = clock.instant();
    return freezes.stream()
        .filter(freeze -> freeze.covers(place))
        .flatMap(freeze -> freeze.endIfOn(now).map(until -> new On(freeze, until)).stream())
        .filter(on -> !passed(change, on.freeze(), now))
        .findFirst();
  }

  private boolean passed(Switches.Change change, Freeze freeze, Instant now) {
    return change.call().pass().filter(signed -> passed(change, freeze, signed, now)).isPresent();
  }

  private boolean passed(
      Switches.Change change, Freeze freeze, Signed<CommandRecord> signed, Instant now) {
    ActionCall call = change.call();
    try {
      CommandRecord pass = verifier.verify(signed);
      return pass.wayOn() == WayOn.PASS
          && pass.workflowId().equals(call.run().workflowId())
          && pass.firstRunId().equals(call.run().firstRunId())
          && pass.step().equals(call.step())
          && !pass.person().name().equals(change.requester())
          && Quorum.inAny(pass.person(), freeze.approvers())
          && pass.at().isAfter(now.minus(OLDEST));
    } catch (RunbookException e) {
      LOG.warn("{}: \"{}\" does not pass: {}", e.error().id(), call.step(), e.getMessage());
      return false;
    }
  }
}
