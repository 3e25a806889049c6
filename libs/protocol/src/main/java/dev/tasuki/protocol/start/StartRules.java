package dev.tasuki.protocol.start;

import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runbook.check.safety.DraftReviewed;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.outline.ExecutedDrafts;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCall;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.runner.RunnerRefusals;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The rules of a start that depend only on the runbook, its target and tasuki.yml. */
public record StartRules(TasukiConfiguration configuration) {
  /** Checks a start that a user or an alert asks for. */
  public void checkStart(PinnedRunbook runbook, Target target, Mode mode) {
    checkProtected(runbook, mode);
    checkReviewed(runbook, mode);
    checkSystems(runbook, target, mode);
  }

  /**
   * Checks that a run which may change a system has the installation's {@link Protections}. One
   * that only reads or notifies needs none.
   *
   * @throws RunbookException {@code INSTALLATION_UNPROTECTED}
   */
  public void checkProtected(PinnedRunbook runbook, Mode mode) {
    Optional<RunbookException> refusal = Protections.refusal(configuration, Instant.now());
    if (refusal.isPresent() && mode == Mode.EXECUTE && changesSystem(runbook)) {
      throw refusal.get();
    }
  }

  private static boolean changesSystem(PinnedRunbook runbook) {
    return Stream.concat(Stream.of(runbook.definition()), runbook.runbooks().values().stream())
        .flatMap(definition -> Outline.of(definition).placedSteps().stream())
        .anyMatch(placed ->
            placed.step() instanceof Step.Action call
                && !Bookkeeping.is(call.action())
                && runbook.facts(call.action(), call.with()).risk().lasts());
  }

  /**
   * Checks that a run which may change something executes no draft, not even as a child run.
   *
   * @throws RunbookException {@code DRAFT_UNREVIEWED}
   */
  public static void checkReviewed(PinnedRunbook runbook, Mode mode) {
    Optional<String> draft = ExecutedDrafts.first(runbook.definition(), runbook.runbooks());
    if (mode == Mode.EXECUTE && draft.isPresent()) {
      throw new RunbookException(
          RunbookError.DRAFT_UNREVIEWED,
          DraftReviewed.problem(runbook.definition(), draft.get())
              .then(Text.of("unreviewed.hint")));
    }
  }

  /**
   * Checks that a run which may change something has the systems and runners that its steps need.
   *
   * @throws RunbookException {@code SYSTEM_MISSING}
   */
  void checkSystems(PinnedRunbook runbook, Target target, Mode mode) {
    if (mode == Mode.EXECUTE) {
      TargetLookup lookup = new TargetLookup(configuration);
      new NeededSystems(configuration, runbook, lookup::find).check(target);
      RunnerCalls.of(runbook, Optional.of(target), lookup.all()).forEach(this::checkRunner);
    }
  }

  /**
   * Except in {@code tasuki server}, a worker may declare a runner that the starter's file lacks.
   */
  private void checkRunner(RunnerCall call) {
    SortedMap<String, Runner> runners = configuration.runners();
    boolean mayBeOnWorker =
        !runners.containsKey(call.runner())
            && !call.runner().equals(LocalRunner.NAME)
            && configuration.temporal().database().isEmpty();
    if (call.isOptional() || mayBeOnWorker) {
      return;
    }
    List<RunnerRefusals.AtInput> refusals = RunnerRefusals.of(call, runners);
    if (!refusals.isEmpty()) {
      throw new RunbookException(
          RunbookError.SYSTEM_MISSING,
          Text.of("start.refused", call.step(), call.action(), refusals.getFirst().why()));
    }
  }

  /** Checks that a schedule may start the runbook on this target. */
  public void checkScheduled(PinnedRunbook runbook, Target target, TriggerStart start) {
    String id = runbook.definition().id();
    Mode mode = modeOf(start);
    checkReviewed(runbook, mode);
    Allowances.of(configuration).check(scheduler(id), Verb.ofMode(mode.word()), id, target);
    checkSystems(runbook, target, mode);
  }

  /** Checks that the schedule names a time that is still to come. */
  public static void checkComes(Schedule schedule, Instant now) {
    if (ScheduleTimes.of(schedule).next(now).isEmpty()) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS, Text.of("schedule.never", schedule.cron()));
    }
  }

  /** The requester of a runbook's scheduled runs. */
  public static Person scheduler(String runbook) {
    return new Person("schedule:" + runbook, List.of());
  }

  public static Mode modeOf(TriggerStart start) {
    return start == TriggerStart.EXECUTE ? Mode.EXECUTE : Mode.DIAGNOSE;
  }
}
