package dev.tasuki.activities.script.run;

import com.google.common.collect.Comparators;
import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Handles the actions that run a script. A script is stopped only when its run asks for that: an
 * activity that is cancelled, fenced or shut down leaves it running.
 */
public final class ScriptHandler<I extends Record & ScriptInput, O>
    implements DetachedHandler<I, O>, CleaningHandler<I> {
  private static final Duration WATCH = Duration.ofMinutes(1);

  /** Scripts that have ended wait this long for the others of a shared activity. */
  private static final Duration SHARED_WATCH = Duration.ofSeconds(2);

  private final ActionContract<I, O> contract;
  private final ScriptServices services;
  private final ScriptSlots slots;
  private final PollPauses pauses = new PollPauses();

  ScriptHandler(ActionContract<I, O> contract, ScriptServices services, ScriptSlots slots) {
    this.contract = contract;
    this.services = services;
    this.slots = slots;
  }

  @Override
  public ActionContract<I, O> contract() {
    return contract;
  }

  @Override
  public Look look(I input, Attempt attempt) {
    try (ScriptSession session = new ScriptSession(services, input, attempt)) {
      session.checkInputs();
      PlaceDescription place = session.place.describe();
      SortedMap<String, Object> facts = new TreeMap<>();
      facts.put(RunScript.PLACE, place.place());
      facts.put(RunScript.IDENTITY, place.identity());
      // As one value, so that a detail that disappears voids the approval too.
      facts.put(
          RunScript.DETAILS,
          String.join(
              "; ",
              session.details(place).entrySet().stream()
                  .map(it -> it.getKey() + ": " + it.getValue())
                  .toList()));
      List<Text> effects =
          new ArrayList<>(List.of(Text.of("execution.effect", place.place(), place.identity())));
      if (session.readsUnderChangingIdentity()) {
        effects.add(Text.of("execution.read-can-change", place.identity()));
      }
      // It is no failure yet, since an earlier step may install the tool.
      session
          .place
          .missingTool(input.code().command().getFirst())
          .ifPresent(why -> effects.add(Text.of("execution.would-fail", why)));
      return Look.of(facts, effects, Fidelity.NONE);
    }
  }

  @Override
  public List<BoundPart> calledFiles(Supplier<I> decoded, Attempt attempt) {
    I input = decoded.get();
    List<BoundPart> parts =
        new ArrayList<>(
            new CalledFileDigests(input, attempt)
                .forApproval(() -> new ScriptSession(services, input, attempt)));
    input.folder().ifPresent(folder -> parts.addAll(services.folders().bound(folder, attempt)));
    return parts;
  }

  @Override
  public Execution.Reserved reserve(I input, Attempt attempt) {
    ActionCall call = attempt.call();
    Execution execution = execution(attempt);
    String name = ScriptNames.of(call, execution);
    try (ScriptSession session = new ScriptSession(services, input, attempt)) {
      session.checkApproved();
      boolean first = call.group() == 1 && call.attempt() == 1 && call.cleared().isEmpty();
      if (contract.risk().changes() && !first) {
        refuseBesideEarlier(session, name);
      }
      return slots.prepare(attempt, () -> session.reserve(name, execution.timeLeft())).write();
    }
  }

  private static void refuseBesideEarlier(ScriptSession session, String name) {
    for (ScriptHandle earlier : session.leftovers()) {
      if (!earlier.reservation().name().equals(name)
          && session.state(earlier.reservation()) instanceof ScriptState.Running) {
        throw new RunbookException(
            RunbookError.SCRIPT_RUNNING, Text.of("execution.earlier-running", earlier.place()));
      }
    }
  }

  @Override
  public void start(I input, Attempt attempt) {
    try (ScriptSession session = new ScriptSession(services, input, attempt)) {
      session.start(
          ScriptHandle.of(attempt.call()),
          input.code().command(),
          input.code().runnableScript(input.exitCodes()),
          execution(attempt).timeLeft());
    }
  }

  @Override
  public ExecutionReport follow(I input, Attempt attempt) {
    Execution execution = execution(attempt);
    ScriptHandle handle = ScriptHandle.of(attempt.call());
    try (ScriptSession session = new ScriptSession(services, input, attempt);
        ScriptWatch watch = session.watch(handle)) {
      if (execution.stage() == Execution.Stage.STOPPING) {
        return watch.report(stop(session, handle, watch), Duration.ZERO);
      }
      Duration time = execution.timeLeft().compareTo(WATCH) < 0 ? execution.timeLeft() : WATCH;
      if (attempt.sharesActivity()) {
        ScriptState state = watch.await(Comparators.min(time, SHARED_WATCH));
        return watch.report(state, pauses.next(handle.reservation().name()));
      }
      return slots.watchOrPoll(
          () -> watch.report(watch.awaitWhileConnected(time), Duration.ZERO),
          () -> watch.report(watch.await(Duration.ZERO), pauses.next(handle.reservation().name())));
    }
  }

  private static ScriptState stop(ScriptSession session, ScriptHandle handle, ScriptWatch watch) {
    boolean confirmed = session.place.stop(handle.reservation());
    ScriptState state = watch.await(Duration.ZERO);
    if (state instanceof ScriptState.Running
        || (!confirmed && state instanceof ScriptState.Stopped)) {
      throw notStopped(handle);
    }
    return state;
  }

  @Override
  public boolean release(I input, Attempt attempt) {
    ScriptHandle handle = ScriptHandle.of(attempt.call());
    Reservation reservation = handle.reservation();
    Execution.Stage stage = execution(attempt).stage();
    try (ScriptSession session = new ScriptSession(services, input, attempt)) {
      if (stage == Execution.Stage.STOPPING
          && (!session.place.stop(reservation) || session.runnerChangedSince(handle))) {
        throw notStopped(handle);
      }
      // After a reset, a reservation that the run takes for unused may have been started.
      if (stage == Execution.Stage.OPEN
          && session.state(reservation) instanceof ScriptState.Running) {
        return false;
      }
      session.place.cleanUp(reservation);
      return true;
    }
  }

  @Override
  public void cleanUp(I input, Attempt attempt) {
    try (ScriptSession session = new ScriptSession(services, input, attempt)) {
      if (!execution(attempt).equals(Execution.FORGOTTEN)) {
        session.place.abandon(ScriptNames.of(attempt.call(), execution(attempt)));
        return;
      }
      for (ScriptHandle earlier : session.leftovers()) {
        if (!session.place.stop(earlier.reservation())) {
          throw notStopped(earlier);
        }
      }
    }
  }

  @Override
  public ProbeAnswer probe(I input, Attempt lost) {
    try (ScriptSession session = new ScriptSession(services, input, lost)) {
      return slots.prepare(lost, new ScriptProbe(session)::answer);
    }
  }

  private static Execution execution(Attempt attempt) {
    return attempt.call().execution().orElseThrow(() -> ScriptHandle.missing(attempt.call()));
  }

  private static RunbookException notStopped(ScriptHandle handle) {
    return new RunbookException(
        RunbookError.SCRIPT_RUNNING, Text.of("execution.survives", handle.place()));
  }
}
