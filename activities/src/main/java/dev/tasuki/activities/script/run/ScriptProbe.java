package dev.tasuki.activities.script.run;

import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.output.RecordedOutput;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether a script has made its change, after its place lost it or its run was reset. */
final class ScriptProbe {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptProbe.class);
  private static final Duration TIME_LIMIT = Duration.ofMinutes(2);

  private final ScriptSession session;

  ScriptProbe(ScriptSession session) {
    this.session = session;
  }

  ProbeAnswer answer() {
    Optional<ProbeAnswer> found =
        session.attempt.call().group() == ActionCall.ANY_GROUP ? fromLeftovers() : Optional.empty();
    return found
        .or(() -> session.input.code().runnableProbe().map(this::run))
        .orElseGet(() -> new ProbeAnswer.CannotTell(Text.of("execution.no-probe")));
  }

  /** The place may still have what the run has forgotten. */
  private Optional<ProbeAnswer> fromLeftovers() {
    List<ProbeAnswer> ends = new ArrayList<>();
    for (ScriptHandle handle : session.leftovers()) {
      try (ScriptWatch watch = session.watch(handle)) {
        switch (watch.report(watch.await(Duration.ZERO), Duration.ZERO)) {
          case ExecutionReport.Running _ -> {
            return Optional.of(
                new ProbeAnswer.CannotTell(Text.of("execution.earlier-running", handle.place())));
          }
          case ExecutionReport.Succeeded it -> ends.add(new ProbeAnswer.Happened(it.answer()));
          case ExecutionReport.Failed it -> ends.add(new ProbeAnswer.CannotTell(it.why()));
          case ExecutionReport.Stopped it -> ends.add(new ProbeAnswer.CannotTell(it.why()));
          case ExecutionReport.NeverBegan _, ExecutionReport.Lost _ -> {}
        }
      }
    }
    return ends.size() > 1
        ? Optional.of(new ProbeAnswer.CannotTell(Text.of("execution.several", ends.size())))
        : ends.stream().findFirst();
  }

  private ProbeAnswer run(String probe) {
    ActionCall call = session.attempt.call();
    // A lost worker may have left an earlier probe of this step.
    session.place.find(ScriptNames.probePrefix(call)).forEach(this::remove);
    ScriptHandle handle = session.reserve(ScriptNames.ofProbe(call), TIME_LIMIT);
    try (ScriptWatch watch = session.watch(handle)) {
      session.start(handle, session.input.code().probeCommand(), probe, TIME_LIMIT);
      return watch.await(TIME_LIMIT) instanceof ScriptState.Ended ended
          ? judge(ended, watch)
          : new ProbeAnswer.CannotTell(
              Text.of("execution.probe-unfinished", TIME_LIMIT.toMinutes()));
    } finally {
      remove(handle.reservation());
    }
  }

  private ProbeAnswer judge(ScriptState.Ended ended, ScriptWatch watch) {
    RecordedOutput output = watch.finish(ended, ended.exitCode() == 0);
    if (ended.exitCode() != 0) {
      return new ProbeAnswer.CannotTell(
          ScriptWatch.withLastLines(Text.of("execution.probe-exit-code", ended.exitCode()), output)
              .then(Text.of("execution.probe-failed")));
    }
    // A step may have declared an output of this name before it had a meaning.
    Optional<String> stated =
        watch
            .written(RunScript.HAPPENED)
            .filter(_ -> !session.input.outputs().containsKey(RunScript.HAPPENED));
    if (stated.equals(Optional.of("false"))) {
      return new ProbeAnswer.DidNotHappen(Text.of("execution.probe-denies"));
    }
    if (!stated.orElse("true").equals("true")) {
      return new ProbeAnswer.CannotTell(Text.of("execution.probe-unsure"));
    }
    return watch.result(session.input.exitCodes().getFirst(), output)
            instanceof ExecutionReport.Succeeded it
        ? new ProbeAnswer.Happened(it.answer())
        : new ProbeAnswer.CannotTell(Text.of("execution.probe-without-outputs"));
  }

  private void remove(Reservation probe) {
    try {
      if (session.place.stop(probe)) {
        session.place.cleanUp(probe);
      }
    } catch (RuntimeException e) {
      LOG.warn(
          "The probe {} is left on the runner {}: {}",
          probe.name(),
          session.input.runner(),
          CauseText.of(e).english());
    }
  }
}
