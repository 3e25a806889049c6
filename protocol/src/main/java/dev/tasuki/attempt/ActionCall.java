package dev.tasuki.attempt;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.NextRead;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One attempt of one step, as the handler gets it. The start is not in it: a handler that acts
 * reads what the starter signed where the run began, since nobody but the server writes that.
 *
 * @param input resolved: every template rendered, absent optionals left out, presets not filled in
 * @param step path of the step
 * @param group of attempts, from 1; rises only when a person orders a repeat after a definite
 *     outcome, or the input changes; {@link #ANY_GROUP} of a preview for what a run that was set
 *     back did
 * @param attempt within the group, from 1
 * @param approvedFacts what the approval of this step rests on; absent where no gate covers it
 * @param hint what the last attempt's heartbeat said; never proof
 * @param approval that it runs under; absent where no gate covers it
 * @param risk of the step, if the runbook raises it above the catalogue's
 * @param cleared resets of the run that a probe or a person has looked after for this step; see
 *     {@link FailureDetails#reset}
 * @param keeping what is wanted of the answer; absent where the whole of it is
 * @param changes orders of responders by which inputs of this step differ from what the runbook
 *     says, the latest last
 * @param pass by which an approver of a freeze lets the step pass
 * @param turnedAway how many calls of the step a handler has refused without that counting as an
 *     attempt; absent for none
 * @param next reads that the worker may do after this one, in their order
 * @param alertResolved when the sender of the run's alert said that it is resolved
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
    Optional<Instant> alertResolved) {
  /** A reset takes with it how many groups there were. */
  public static final int ANY_GROUP = 0;

  private static final int TOKEN_DIGITS = 40;

  public ActionCall {
    input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    cleared = List.copyOf(cleared);
    changes = List.copyOf(changes);
    next = List.copyOf(next);
  }

  /** One whose whole answer is wanted. */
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
        Optional.empty());
  }

  /**
   * What the target knows the change by: the same for all attempts of a group. At most 64 ASCII
   * characters; with {@link #ANY_GROUP} the beginning of all of them.
   */
  public String token() {
    String digest = Json.digestOfText(run.firstRunId() + "/" + step);
    return "tasuki-"
        + digest.substring(digest.indexOf(':') + 1).substring(0, TOKEN_DIGITS)
        + "-"
        + (group == ANY_GROUP ? "" : group);
  }

  /** Whether it is this change that the target knows by a token. */
  public boolean made(String token) {
    return group == ANY_GROUP ? token.startsWith(token()) : token.equals(token());
  }

  /** The same, of whose answer only this is wanted. */
  public ActionCall keeping(Optional<Keeping> wanted) {
    return with(wanted, changes, pass, turnedAway, next);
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
        at);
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
        alertResolved);
  }
}
