package dev.tasuki.activities.tests.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One step of a run. Of a lost attempt, the next knows only what it noted before a fence. One that
 * fails after a fence reports all its notes.
 */
final class GitStep<I extends Record, O> implements Attempt {
  private final GitFixture on;
  private final ActionContract<I, O> contract;
  private final I input;
  private final String run;
  private Optional<SortedMap<String, Object>> approved = Optional.empty();
  private SortedMap<String, Object> noted = new TreeMap<>();
  private SortedMap<String, Object> fenced = new TreeMap<>();
  private SortedMap<String, Object> hint = new TreeMap<>();
  private final Deque<Runnable> whileWaiting = new ArrayDeque<>();
  private boolean hasFenced;
  private int attempt = 1;

  GitStep(GitFixture on, ActionContract<I, O> contract, I input, String run) {
    this.on = on;
    this.contract = contract;
    this.input = input;
    this.run = run;
  }

  /** Approves what a preview shows now, and returns its lines. */
  List<String> approve() {
    // A preview is not given what was approved before.
    approved = Optional.empty();
    Look look = on.handlers().of(contract).look(input, this);
    assertThat(look.facts()).containsOnlyKeys(contract.approvalFacts());
    approved = Optional.of(Json.tree(look.facts()));
    return look.effects();
  }

  /** Each of these happens in one of the next pauses of an attempt. */
  void whileWaiting(Runnable... happenings) {
    whileWaiting.addAll(List.of(happenings));
  }

  /** One attempt. */
  Outcome<O> act() {
    hasFenced = false;
    try {
      return on.handlers().of(contract).act(input, this);
    } catch (RunbookException e) {
      fenced = hasFenced ? noted : fenced;
      throw e;
    } finally {
      attempt++;
      noted = fenced;
      hint = fenced;
    }
  }

  /** Attempts as a run makes them, while the server has not yet checked the pull request. */
  Outcome<O> finish() {
    List<Outcome<O>> done = new ArrayList<>();
    List<String> waits = new ArrayList<>();
    boolean ended =
        Await.until(
            GitFixture.PATIENCE,
            () -> {
              try {
                return done.add(act());
              } catch (RunbookException e) {
                if (e.error() != RunbookError.TARGET_TRANSIENT) {
                  throw e;
                }
                waits.add(e.getMessage());
                return false;
              }
            });
    assertThat(ended).as("%s", waits).isTrue();
    return done.getFirst();
  }

  /** The failure of the first attempt that does more than wait for the server to check. */
  Throwable failure() {
    List<Throwable> seen = new ArrayList<>();
    var _ =
        Await.until(
            GitFixture.PATIENCE,
            () ->
                seen.add(catchThrowable(this::act))
                    && !String.valueOf(seen.getLast()).contains("finish checking"));
    return seen.getLast();
  }

  void assertFails(RunbookError error, String... words) {
    assertThatThrownBy(this::act)
        .isInstanceOfSatisfying(
            RunbookException.class,
            failure -> assertThat(failure.error()).as(failure.getMessage()).isEqualTo(error))
        .hasMessageContainingAll(words);
  }

  @Override
  public ActionCall call() {
    Target target = new Target("prod-a", "cluster", "", "", "test", "");
    // The dispatcher verifies the proof before a handler gets the call.
    ApprovalRequest request = new ApprovalRequest("", run, "gate", target, List.of(), "");
    return new ActionCall(
        Json.tree(input),
        target,
        new RunReference("gitops-fix:prod-a:" + run, run, "gitops-fix"),
        Mode.EXECUTE,
        contract.name(),
        1,
        attempt,
        approved,
        Optional.of(hint),
        approved.map(_ -> new GateProof(request, false, List.of(), new TreeMap<>(), List.of())),
        Optional.empty(),
        new Lineage(Optional.of(run), Instant.EPOCH),
        List.of());
  }

  @Override
  public void fence() {
    fenced = noted;
    hasFenced = true;
  }

  @Override
  public void progress(Map<String, Object> progress) {
    noted = Json.tree(progress);
  }

  @Override
  public Map<String, Object> lastProgress() {
    return noted;
  }

  @Override
  public void pause(Duration duration) {
    assertThat(whileWaiting).as("what happens while the step waits").isNotEmpty();
    // A heartbeat carries the notes.
    fenced = noted;
    whileWaiting.remove().run();
  }

  @Override
  public String toString() {
    return contract.name();
  }
}
