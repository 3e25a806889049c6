package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.trust.ContractUse;
import dev.tasuki.activity.ApprovedFacts;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.DetachedHandler;
import dev.tasuki.attempt.ActionAnswer;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.record.Mode;
import dev.tasuki.values.message.Text;
import java.util.TreeMap;

/** Passes the verified activities of a {@link DetachedHandler} to its methods. */
final class DetachedCalls {
  private final Answers answers;

  DetachedCalls(Answers answers) {
    this.answers = answers;
  }

  /**
   * Whether the activity only attends to work that was started earlier, and so needs no approval.
   */
  static boolean attends(String activity) {
    return ActivityNames.isFollow(activity) || ActivityNames.isRelease(activity);
  }

  static ContractUse use(String activity, ActionCall call) {
    if (!attends(activity)) {
      return ContractUse.CALL;
    }
    boolean stopping =
        call.execution().filter(one -> one.stage() == Execution.Stage.STOPPING).isPresent();
    return stopping || ActivityNames.isRelease(activity) ? ContractUse.STOP : ContractUse.FOLLOW;
  }

  <I extends Record> Object run(
      DetachedHandler<I, ?> handler,
      String activity,
      I input,
      Attempt attempt,
      AttemptJournal journal) {
    ActionCall call = attempt.call();
    ContractFacts facts = handler.contract().facts(call.input());
    if (ActivityNames.isRelease(activity)) {
      return handler.release(input, attempt);
    }
    if (ActivityNames.isFollow(activity)) {
      ExecutionReport report = answers.reduced(handler.follow(input, attempt), facts, call);
      if (facts.risk().changes()) {
        journal.followed(report);
      }
      return report;
    }
    if (call.mode() != Mode.EXECUTE && facts.risk().changes()) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("call.read-only", facts.action(), call.mode().word()));
    }
    ApprovedFacts.checkPreview(handler, input, attempt);
    if (ActivityNames.isProbe(activity)) {
      return answers.reduced(journal.probed(handler.probe(input, attempt)), handler, call);
    }
    if (ActivityNames.isReserve(activity)) {
      return handler.reserve(input, attempt);
    }
    if (facts.risk().changes()) {
      journal.intend();
    }
    handler.start(input, attempt);
    return new ActionAnswer(new TreeMap<>(), facts.risk().changes());
  }
}
