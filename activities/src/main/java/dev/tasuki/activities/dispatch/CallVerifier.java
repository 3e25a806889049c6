package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.ApprovedFacts;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.trust.Caller;
import dev.tasuki.activities.trust.ContractUse;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a call before its handler gets it, and records a refusal. */
record CallVerifier(Credentials credentials, Journal journal, FailureMapper failures) {
  private static final Logger LOG = LoggerFactory.getLogger(ActionActivity.class);
  private static final Set<String> OF_THE_TARGET = Set.of(HttpRequest.NAME, ListHosts.NAME);

  /** No request or heartbeat is sent for a call that fails verification. */
  Proven check(
      ActionHandler<?, ?> handler,
      ActionCall call,
      ActionPhase phase,
      RequiredProof proof,
      ActivityTask task) {
    String name = phase.activityOf(handler.contract().name());
    boolean changes = proof == RequiredProof.CHANGE;
    try {
      ContractFacts facts = handler.contract().facts(call.input());
      Caller caller = caller(task);
      credentials.checkContract(call, handler.contract(), use(phase, call), caller);
      credentials.checkOneOff(call, facts.action(), caller);
      TargetKind place = placeForRights(handler, call, changes);
      if (place != TargetKind.NONE) {
        credentials.checkTarget(call, place, changes, caller);
      }
      return switch (proof) {
        case RUN -> credentials.checkRun(call, caller);
        case STEP -> credentials.checkStep(call, facts, caller);
        case APPROVED_READ, CHANGE -> {
          Proven proven = credentials.checkChange(call, facts, caller);
          if (phase != ActionPhase.PROBE) {
            ApprovedFacts.checkImplementation(handler, call);
          }
          yield proven;
        }
      };
    } catch (RuntimeException e) {
      if (e instanceof RunbookException refused
          && (refused.error().category() == ErrorCategory.DENIED
              || refused.error() == RunbookError.APPROVAL_STALE)) {
        LOG.warn(
            "{}: {} of run \"{}\" refused: {}",
            refused.error().id(),
            name,
            task.workflowId(),
            refused.getMessage());
        SignedEntries.refused(journal, task.workflowId(), refused);
      }
      throw failures.map(e, new FailureMapper.Progress(name, changes, false));
    }
  }

  /**
   * A change in another system, such as a commit or a silence, uses no identity of the step's
   * target. It is made for that target all the same, so it needs the right to execute there.
   */
  private static TargetKind placeForRights(
      ActionHandler<?, ?> handler, ActionCall call, boolean changes) {
    TargetKind place = place(handler, call);
    return place == TargetKind.NONE && changes && !Bookkeeping.is(handler.contract().name())
        ? kindOfTarget(call)
        : place;
  }

  /**
   * A team's own APIs, runners, plug-ins and workflows are part of the step's target, for freezes
   * and for who may work there.
   */
  static TargetKind place(ActionHandler<?, ?> handler, ActionCall call) {
    TargetKind declared = handler.contract().place();
    boolean ofTheTarget =
        OF_THE_TARGET.contains(handler.contract().name())
            || ScriptRules.applyTo(handler.contract().name())
            || (declared == TargetKind.NONE && ActionActivity.ofTeam(handler));
    return ofTheTarget ? kindOfTarget(call) : declared;
  }

  private static TargetKind kindOfTarget(ActionCall call) {
    return call.target().kind().equals("cluster") ? TargetKind.CLUSTER : TargetKind.ACCOUNT;
  }

  static Caller caller(ActivityTask task) {
    return task.caller()
        .orElseThrow(() -> new RunbookException(RunbookError.RUN_UNPROVEN, Text.of("call.no-run")));
  }

  private static ContractUse use(ActionPhase phase, ActionCall call) {
    boolean stopping =
        call.execution().filter(one -> one.stage() == Execution.Stage.STOPPING).isPresent();
    return switch (phase) {
      case RELEASE -> ContractUse.STOP;
      case FOLLOW -> stopping ? ContractUse.STOP : ContractUse.FOLLOW;
      case CLEAN_UP -> stopping ? ContractUse.STOP : ContractUse.CALL;
      case ACT, LOOK, VALUES, IDENTIFY, RESET_CHECK, PROBE, RESERVE -> ContractUse.CALL;
    };
  }
}
