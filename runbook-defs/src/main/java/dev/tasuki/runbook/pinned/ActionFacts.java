package dev.tasuki.runbook.pinned;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.FailureFields;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.systems.Notifications;
import dev.tasuki.values.json.LeavesOutEmpty;
import dev.tasuki.values.type.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the interpreter acts on of an action's contract.
 *
 * @param token how long the target surely remembers an idempotency token, from the first request;
 *     empty if it takes none
 * @param targetFields inputs that name what is changed
 * @param output type of the answer, by which JSON becomes values in expressions
 * @param chosenBy constant inputs by whose values the facts differ; these here then hold for what
 *     is not known more exactly, and {@link PinnedRunbook#facts(String, java.util.SortedMap)} finds
 *     those of a call
 * @param declared present for an action of a plug-in, and for a team's workflow
 */
@LeavesOutEmpty
public record ActionFacts(
    String name,
    Risk risk,
    Repeat repeat,
    Duration attempt,
    Duration heartbeat,
    Duration total,
    Duration settle,
    Optional<Duration> token,
    Inverse inverse,
    Fidelity dryRun,
    List<String> targetFields,
    List<String> approvalFacts,
    ValueType output,
    List<String> chosenBy,
    Optional<PinnedContract> declared) {
  public ActionFacts {
    targetFields = List.copyOf(targetFields);
    approvalFacts = List.copyOf(approvalFacts);
    chosenBy = List.copyOf(chosenBy);
  }

  /** The facts of an action that is built into the worker. */
  public ActionFacts(
      String name,
      Risk risk,
      Repeat repeat,
      Duration attempt,
      Duration heartbeat,
      Duration total,
      Duration settle,
      Optional<Duration> token,
      Inverse inverse,
      Fidelity dryRun,
      List<String> targetFields,
      List<String> approvalFacts,
      ValueType output,
      List<String> chosenBy) {
    this(
        name,
        risk,
        repeat,
        attempt,
        heartbeat,
        total,
        settle,
        token,
        inverse,
        dryRun,
        targetFields,
        approvalFacts,
        output,
        chosenBy,
        Optional.empty());
  }

  /** See {@link ContractFacts#boundByApproval}. */
  public boolean boundByApproval() {
    return risk.changes() || !approvalFacts.isEmpty() || repeat == Repeat.ATTACH;
  }

  /** The fields of its output that can say that it has failed. */
  public FailureFields failureFields() {
    return FailureFields.of(name, risk, output);
  }

  /** Whether it is one of the shipped {@link Notifications}. */
  public boolean onlyNotifies() {
    return declared.isEmpty() && Notifications.include(name);
  }

  /** What a run keeps of a contract. */
  public static ActionFacts of(ContractFacts facts) {
    return new ActionFacts(
        facts.action(),
        facts.risk(),
        facts.repeat(),
        facts.timing().attempt(),
        facts.timing().heartbeat(),
        facts.timing().total(),
        facts.timing().settle(),
        facts.timing().token(),
        facts.inverse(),
        facts.dryRun(),
        facts.schema().targetFields(),
        facts.approvalFacts(),
        facts.schema().output(),
        List.copyOf(facts.constants().keySet()));
  }
}
