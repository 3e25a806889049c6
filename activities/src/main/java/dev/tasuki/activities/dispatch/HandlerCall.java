package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.ApprovedFacts;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ComparedUndos;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ComparedValues;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes a verified call to the handler's method for its phase. */
record HandlerCall<I extends Record, O>(
    ActionHandler<I, O> handler,
    TemporalAttempt attempt,
    AttemptJournal journal,
    Answers answers,
    AnswerOffload offload,
    PreviewWarnings warnings,
    CallBinding binding) {
  private static final Logger LOG = LoggerFactory.getLogger(ActionActivity.class);
  private static final int LONGEST_INPUTS = 500;
  private static final Look NOTHING = Look.of(new TreeMap<>(), List.of(), Fidelity.NONE);

  Object run(ActionPhase phase) {
    return switch (phase) {
      case RESET_CHECK -> offload.ready(NOTHING);
      case IDENTIFY -> offload.ready(bound(withoutPreview()));
      case LOOK -> offload.ready(bound(look()));
      case VALUES -> offload.ready(values());
      case PROBE ->
          offload.ready(answers.reduced(journal.probed(probe(), handler), handler, attempt.call()));
      case RESERVE -> offload.ready(detached().reserve(approvedInput(), attempt));
      case FOLLOW -> offload.ready(follow());
      case RELEASE -> offload.ready(detached().release(input(), attempt));
      case CLEAN_UP -> offload.ready(cleanUp());
      case ACT -> handler instanceof DetachedHandler ? offload.ready(start()) : act();
    };
  }

  private I input() {
    return Inputs.decode(handler.contract(), attempt.call().input());
  }

  private Look look() {
    return warned(isPlainReadOfOneOff() ? readInWords() : handler.look(input(), attempt));
  }

  private Look values() {
    return handler instanceof PreparingHandler<I, O> preparing
            && ComparedUndos.covers(facts(), attempt.call().input())
        ? preparing.values(input(), attempt)
        : ComparedValues.none();
  }

  /** The rights of a one-off step are checked even if its inputs are not all known yet. */
  private Look withoutPreview() {
    return OneOff.is(attempt.call().run().runbook()) ? warned(NOTHING) : NOTHING;
  }

  private Look warned(Look look) {
    return handler.contract().choose(attempt.call().input()) instanceof ContractFacts facts
        ? warnings.addedTo(look, facts, attempt)
        : look;
  }

  private boolean isPlainReadOfOneOff() {
    return OneOff.is(attempt.call().run().runbook()) && !facts().boundByApproval();
  }

  /** No handler sees such a read before its approval, and its title may say anything. */
  private Look readInWords() {
    String inputs = ShortText.of(Json.write(attempt.call().input()), LONGEST_INPUTS);
    return Look.of(
        new TreeMap<>(),
        List.of(Text.of("one-off.reads", handler.contract().name(), inputs)),
        Fidelity.NONE);
  }

  /** Adds what an approval of the call binds besides its inputs and facts. */
  private Look bound(Look look) {
    List<BoundPart> parts = new ArrayList<>(binding.present());
    if (handler instanceof DetachedHandler<I, O> detached
        && attempt.call().mode() == Mode.EXECUTE) {
      parts.addAll(detached.calledFiles(this::input, attempt));
    }
    return ApprovedFacts.withImplementation(handler, look).binding(parts);
  }

  private ContractFacts facts() {
    return handler.contract().facts(attempt.call().input());
  }

  private DetachedHandler<I, O> detached() {
    if (handler instanceof DetachedHandler<I, O> detached) {
      return detached;
    }
    throw new IllegalArgumentException(handler.contract().name() + " has no executions.");
  }

  /** Returns the input of a script or workflow, after checking that it runs where approved. */
  private I approvedInput() {
    I input = input();
    refuseUnlessExecuting(facts().risk().changes());
    ApprovedFacts.checkPreview(detached(), input, attempt);
    return input;
  }

  private void refuseUnlessExecuting(boolean changes) {
    Mode mode = attempt.call().mode();
    if (changes && mode != Mode.EXECUTE) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("call.read-only", handler.contract().name(), mode.word()));
    }
  }

  private ProbeAnswer probe() {
    if (handler instanceof DetachedHandler) {
      return handler.probe(approvedInput(), attempt);
    }
    I input = input();
    return Answers.recordedProbe(() -> handler.probe(input, attempt));
  }

  private ExecutionReport follow() {
    ContractFacts facts = facts();
    ExecutionReport report =
        answers.reduced(detached().follow(input(), attempt), facts, attempt.call());
    if (facts.risk().changes()) {
      journal.followed(report);
    }
    return report;
  }

  private boolean cleanUp() {
    new AttemptCleanUp<>(handler, input(), attempt).forRun();
    LOG.info("Cleaned up after {} of {}", attempt.call().step(), attempt.call().run().workflowId());
    return true;
  }

  private ActionAnswer start() {
    I input = approvedInput();
    boolean changes = facts().risk().changes();
    if (changes) {
      journal.intend();
    }
    detached().start(input, attempt);
    return new ActionAnswer(new TreeMap<>(), changes).reaching(attempt.reached());
  }

  private Object act() {
    I input = input();
    ActionCall call = attempt.call();
    ContractFacts facts = facts();
    if (facts.risk().changes()) {
      journal.intend();
    }
    refuseUnlessExecuting(facts.risk().lasts());
    ApprovedFacts.checkBeforeOverriddenAct(handler, input, attempt);
    ActionAnswer whole = actOrCleanUp(input);
    ActionAnswer answer =
        answers
            .reduced(whole, facts, call)
            .advising(whole.changed() ? attempt.advice() : List.of())
            .audited(attempt.auditIds())
            .reaching(attempt.reached());
    journal.answered(answer);
    if (facts.risk().changes()) {
      LOG.info(
          "{} at {} of {} {}",
          handler.contract().name(),
          call.step(),
          call.run().workflowId(),
          answer.changed() ? "has made its change" : "had nothing to change");
    }
    return attempt.sent() ? offload.readyAfterChange(answer, attempt) : offload.ready(answer);
  }

  private ActionAnswer actOrCleanUp(I input) {
    try {
      return Answers.recorded(() ->
          ActionActivity.ofTeam(handler)
              ? attempt.interruptibly(() -> handler.act(input, attempt))
              : handler.act(input, attempt));
    } catch (RuntimeException e) {
      throw new AttemptCleanUp<>(handler, input, attempt).after(e);
    }
  }
}
