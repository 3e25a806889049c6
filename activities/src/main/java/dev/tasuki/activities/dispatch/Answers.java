package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.evidence.StepEvidence;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Reduces action results to the fields that the runbook keeps, before they are sent to Temporal.
 */
final class Answers {
  /** The size limit of a result, as canonical JSON, if there is no payload store. */
  static final int ANSWER_BYTES = 64 * 1024;

  /** Stored results have a limit too, because expressions read them within workflow tasks. */
  static final int STORED_ANSWER_BYTES = 4 * 1024 * 1024;

  private final StepEvidence evidence;
  private final ResultLogs results;
  private final int mostBytes;
  private final Text advice;

  Answers(Optional<PayloadStore> store) {
    this.evidence = new StepEvidence(store);
    this.results =
        new ResultLogs(
            store.filter(SharedStore.class::isInstance).map(SharedStore.class::cast),
            InstantSource.system());
    this.mostBytes = store.isPresent() ? STORED_ANSWER_BYTES : ANSWER_BYTES;
    this.advice =
        store.isPresent()
            ? Text.of("answer.use-keep")
            : Text.of("answer.use-evidence", STORED_ANSWER_BYTES);
  }

  /** Runs a handler, and records in its answer what it has altered. */
  static ActionAnswer recorded(Supplier<? extends Outcome<?>> handler) {
    AlterationLog log = new AlterationLog();
    Outcome<?> outcome = log.during(handler);
    SortedMap<String, Object> output = Json.tree(outcome.output());
    return new ActionAnswer(output, outcome.changed()).withAlterations(log.in(output));
  }

  /** Like {@link #recorded}, for a probe, which can recover the result of a lost attempt. */
  static ProbeAnswer recordedProbe(Supplier<ProbeAnswer> probe) {
    AlterationLog log = new AlterationLog();
    ProbeAnswer probed = log.during(probe);
    return probed instanceof ProbeAnswer.Happened(ActionAnswer answer)
        ? new ProbeAnswer.Happened(answer.withAlterations(log.in(answer.output())))
        : probed;
  }

  /** Reduces the result of a lost attempt, if the probe has recovered one. */
  ProbeAnswer reduced(ProbeAnswer probed, ActionHandler<?, ?> handler, ActionCall call) {
    return probed instanceof ProbeAnswer.Happened(ActionAnswer answer)
        ? new ProbeAnswer.Happened(reduced(answer, handler.contract().facts(call.input()), call))
        : probed;
  }

  /** The work is over, so a result that cannot be passed on fails the step. */
  ExecutionReport reduced(ExecutionReport report, ContractFacts facts, ActionCall call) {
    if (report instanceof ExecutionReport.Failed(Text why, Optional<ActionAnswer> reported)
        && reported.isPresent()) {
      return reduced(new ExecutionReport.Succeeded(reported.get()), facts, call)
                  instanceof ExecutionReport.Succeeded(ActionAnswer kept, _)
              && kept.flawText().isEmpty()
          ? new ExecutionReport.Failed(why, Optional.of(kept))
          : new ExecutionReport.Failed(why);
    }
    if (!(report instanceof ExecutionReport.Succeeded succeeded)) {
      return report;
    }
    try {
      return new ExecutionReport.Succeeded(
          reduced(succeeded.answer(), facts, call), succeeded.note());
    } catch (RunbookException e) {
      return new ExecutionReport.Failed(e.text());
    }
  }

  /**
   * Stores any evidence, and returns the part of the result that is sent to Temporal.
   *
   * @throws RunbookException when it is too large, or evidence of a read cannot be stored
   */
  ActionAnswer reduced(ActionAnswer answer, ContractFacts facts, ActionCall call) {
    results.keep(call, facts.action(), answer.output());
    if (call.keeping().isEmpty()) {
      return bounded(answer, facts);
    }
    Keeping keeping = call.keeping().get();
    Optional<String> digest = Optional.empty();
    if (keeping.evidence().isPresent()) {
      try {
        digest = Optional.of(seal(answer, facts, call, keeping.evidence().get()));
      } catch (RunbookException e) {
        if (facts.risk().changes()) {
          // The change must not be repeated, so the run stores the evidence later.
          return bounded(answer, facts);
        }
        throw new RunbookException(RunbookError.EVIDENCE_LOST, CauseText.message(e), e);
      }
    }
    ActionAnswer kept = bounded(kept(answer, facts, keeping), facts);
    return digest.map(kept::sealed).orElse(kept);
  }

  private String seal(ActionAnswer answer, ContractFacts facts, ActionCall call, String title) {
    return evidence
        .seal(
            new EvidenceRequest(
                call.run(), call.step(), title, facts.action(), call.input(), answer.output()))
        .digest();
  }

  private static ActionAnswer kept(ActionAnswer answer, ContractFacts facts, Keeping keeping) {
    return keeping.keep().isEmpty() ? answer : keeping.reduce(answer, facts.schema().output());
  }

  private ActionAnswer bounded(ActionAnswer answer, ContractFacts facts) {
    int bytes = Json.write(answer.output()).getBytes(StandardCharsets.UTF_8).length;
    if (bytes > mostBytes) {
      throw new RunbookException(
          facts.risk().changes() ? RunbookError.INTERNAL_ERROR : RunbookError.TARGET_INVALID,
          Text.of("answer.too-large", facts.action(), bytes, mostBytes, advice));
    }
    return answer.withAlterations(answer.alterations().bounded());
  }
}
