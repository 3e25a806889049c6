package dev.tasuki.starter.pause;

import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Signs the pause of a run that was cancelled in Temporal, and its end, when the run asks. */
@Singleton
public final class CancelledRuns implements CancelledRunSteps {
  private final TemporalSwitches switches;
  private final TemporalRuns temporal;
  private final Signer signer;
  private final Clock clock;

  CancelledRuns(TemporalSwitches switches, TemporalRuns temporal, Signer signer, Clock clock) {
    this.switches = switches;
    this.temporal = temporal;
    this.signer = signer;
    this.clock = clock;
  }

  /** A member's own pause of the run is left as it is. */
  @Override
  public CancelledRun turn(CancelledRun run) {
    switches.ready();
    Optional<Pause> now = switches.board().pause(SwitchScope.RUN, run.workflowId());
    boolean needed =
        run.paused()
            ? now.isEmpty()
            : now.filter(it -> it.by().equals(Pause.BY_CANCELLATION)).isPresent();
    if (needed) {
      SwitchRecord order =
          new SwitchRecord(
              SwitchScope.RUN,
              run.workflowId(),
              run.paused(),
              new Person(Pause.BY_CANCELLATION, List.of()),
              run.paused() ? Pause.CANCELLED.english() : "",
              UUID.randomUUID().toString(),
              clock.instant().truncatedTo(ChronoUnit.MILLIS));
      Answer _ =
          temporal.update(
              SwitchesWorkflow.ID, SwitchesWorkflow.SWITCH, order.clickId(), signer.sign(order));
    }
    return run;
  }
}
