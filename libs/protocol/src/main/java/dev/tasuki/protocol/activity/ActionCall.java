package dev.tasuki.protocol.activity;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input of an action handler for one attempt of one step. It omits the signed start: a handler
 * reads that from the beginning of the run's history, which only the Temporal server writes.
 *
 * @param input with templates rendered and absent optionals omitted; defaults are not filled in
 * @param step the path of the step
 * @param group the attempt group, from 1. It increases only when a user retries after a definite
 *     outcome, or the input changes. {@link #ANY_GROUP} when checking what a run did before a reset
 * @param attempt the number within the group, from 1
 * @param approvedFacts the facts that approvers saw; absent if no gate covers the step
 * @param hint the previous attempt's heartbeat details, which are not proof
 * @param approval the proof of approval; absent if no gate covers the step
 * @param risk the step's risk, if the runbook raises it above the catalogue's
 * @param cleared the resets that a probe or a user has cleared for this step; see {@link
 *     FailureDetails#reset}
 * @param keeping the parts of the result to keep; absent to keep all
 * @param changes responders' commands that overrode the step's inputs, oldest first
 * @param pass the command that exempts the step from a freeze
 * @param turnedAway how many calls a handler refused without counting them as attempts; absent for
 *     none
 * @param next reads that the worker may do after this one, in order
 * @param alertResolved when the source reported the run's alert as resolved
 * @param execution present for an action of the repeat class {@code attach}
 * @param sent present for a change
 * @param binding where the call may go; absent if it may go anywhere
 */
@LeavesOutEmpty
public record ActionCall(
    SortedMap<String, Object> input,
    Target target,
    RunReference run,
    Mode mode,
    String step,
    int group,
    int attempt,
    Optional<SortedMap<String, Object>> approvedFacts,
    Optional<SortedMap<String, Object>> hint,
    Optional<GateProof> approval,
    Optional<Risk> risk,
    Lineage lineage,
    List<String> cleared,
    Optional<Keeping> keeping,
    List<Signed<CommandRecord>> changes,
    Optional<Signed<CommandRecord>> pass,
    Optional<Integer> turnedAway,
    List<NextRead> next,
    Optional<Instant> alertResolved,
    Optional<Execution> execution,
    Optional<SentAttempts> sent,
    Optional<Binding> binding) {
  /** Matches every attempt group. After a reset, the run no longer knows how many there were. */
  public static final int ANY_GROUP = 0;

  private static final int TOKEN_DIGITS = 40;

  public ActionCall {
    input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    cleared = List.copyOf(cleared);
    changes = List.copyOf(changes);
    next = List.copyOf(next);
  }

  /** A call that keeps the whole result. The methods below add its optional parts. */
  public ActionCall(
      SortedMap<String, Object> input,
      Target target,
      RunReference run,
      Mode mode,
      String step,
      int group,
      int attempt,
      Optional<SortedMap<String, Object>> approvedFacts,
      Optional<SortedMap<String, Object>> hint,
      Optional<GateProof> approval,
      Optional<Risk> risk,
      Lineage lineage,
      List<String> cleared) {
    this(
        input,
        target,
        run,
        mode,
        step,
        group,
        attempt,
        approvedFacts,
        hint,
        approval,
        risk,
        lineage,
        cleared,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * The idempotency token, which all attempts of a group share; at most 64 ASCII characters. For
   * {@link #ANY_GROUP}, the prefix of the tokens of all groups.
   */
  public String token() {
    String digest = Json.digestOfText(run.firstRunId() + "/" + step);
    return "tasuki-"
        + digest.substring(digest.indexOf(':') + 1).substring(0, TOKEN_DIGITS)
        + "-"
        + (group == ANY_GROUP ? "" : group);
  }

  /** Whether an idempotency token found on the target belongs to this change. */
  public boolean made(String token) {
    return group == ANY_GROUP ? token.startsWith(token()) : token.equals(token());
  }

  /** The same, of whose answer only this is wanted. */
  public ActionCall keeping(Optional<Keeping> wanted) {
    return with(wanted, changes, pass, turnedAway, next);
  }

  /** The same call with another form of its input. */
  public ActionCall withInput(SortedMap<String, Object> other) {
    return new ActionCall(
        other,
        target,
        run,
        mode,
        step,
        group,
        attempt,
        approvedFacts,
        hint,
        approval,
        risk,
        lineage,
        cleared,
        keeping,
        changes,
        pass,
        turnedAway,
        next,
        alertResolved,
        execution,
        sent,
        binding);
  }

  /** The same with inputs that responders have changed. */
  public ActionCall changedBy(List<Signed<CommandRecord>> orders) {
    return with(keeping, orders, pass, turnedAway, next);
  }

  /** The same, let through a freeze. */
  public ActionCall passing(Optional<Signed<CommandRecord>> by) {
    return with(keeping, changes, by, turnedAway, next);
  }

  /** The same after so many calls that were turned away. */
  public ActionCall after(int refusals) {
    return with(keeping, changes, pass, Optional.of(refusals).filter(count -> count > 0), next);
  }

  /** The same, with the reads that may be done after it. */
  public ActionCall followedBy(List<NextRead> reads) {
    return with(keeping, changes, pass, turnedAway, reads);
  }

  /** The same in a run that has heard when its alert was resolved. */
  public ActionCall alertResolvedAt(Optional<Instant> at) {
    return with(at, execution, sent, binding);
  }

  /** The same call, about one execution at the step's place. */
  public ActionCall about(Execution one) {
    return with(alertResolved, Optional.of(one), sent, binding);
  }

  /** The same call, with what the run knows of the step's attempts. */
  public ActionCall knowing(SentAttempts attempts) {
    return with(
        alertResolved,
        execution,
        Optional.of(attempts).filter(it -> !it.equals(SentAttempts.NONE)),
        binding);
  }

  /** The same call, which may go only there. */
  public ActionCall boundBy(Optional<Binding> bound) {
    return with(alertResolved, execution, sent, bound);
  }

  private ActionCall with(
      Optional<Instant> at,
      Optional<Execution> one,
      Optional<SentAttempts> attempts,
      Optional<Binding> bound) {
    return new ActionCall(
        input,
        target,
        run,
        mode,
        step,
        group,
        attempt,
        approvedFacts,
        hint,
        approval,
        risk,
        lineage,
        cleared,
        keeping,
        changes,
        pass,
        turnedAway,
        next,
        at,
        one,
        attempts,
        bound);
  }

  /** The call of one of the next reads: its first attempt, under no approval. */
  public ActionCall of(NextRead read) {
    return new ActionCall(
            read.input(),
            target,
            run,
            mode,
            read.step(),
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            lineage,
            cleared)
        .keeping(read.keeping())
        .alertResolvedAt(alertResolved);
  }

  private ActionCall with(
      Optional<Keeping> wanted,
      List<Signed<CommandRecord>> orders,
      Optional<Signed<CommandRecord>> by,
      Optional<Integer> refusals,
      List<NextRead> reads) {
    return new ActionCall(
        input,
        target,
        run,
        mode,
        step,
        group,
        attempt,
        approvedFacts,
        hint,
        approval,
        risk,
        lineage,
        cleared,
        wanted,
        orders,
        by,
        refusals,
        reads,
        alertResolved,
        execution,
        sent,
        binding);
  }
}
