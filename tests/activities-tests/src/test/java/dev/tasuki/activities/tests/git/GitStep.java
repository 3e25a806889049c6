package dev.tasuki.activities.tests.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Hand.Outcome;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.attempt.Look;
import dev.tasuki.attempt.RunReference;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Target;
import dev.tasuki.sandbox.process.Await;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One step of a run. Of an attempt that fails, the next knows only what it noted before a fence.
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
  private int attempt = 1;

  GitStep(GitFixture on, ActionContract<I, O> contract, I input, String run) {
    this.on = on;
    this.contract = contract;
    this.input = input;
    this.run = run;
  }

  /** Approves what a preview shows now, and returns its lines. */
  List<String> approve() {
    Look look = on.handlers().of(contract).look(input, this);
    assertThat(look.facts()).containsOnlyKeys(contract.approvalFacts());
    approved = Optional.of(Json.tree(look.facts()));
    return look.effects();
  }

  /** One attempt. */
  Outcome<O> act() {
    try {
      return on.handlers().of(contract).act(input, this);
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
  public void pause(Duration duration) {}

  @Override
  public String toString() {
    return contract.name();
  }
}
