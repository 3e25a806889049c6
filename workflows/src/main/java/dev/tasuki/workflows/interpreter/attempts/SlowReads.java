package dev.tasuki.workflows.interpreter.attempts;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Comparators;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Outbox;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Repeats the reads of an alert's diagnosis that have timed out, while the alert fires. An outage
 * often overloads the worker or the API server, and nobody is there to retry such a run.
 *
 * <p>A replay must decide the same, so other limits need a new {@link RuleChange}.
 */
final class SlowReads {
  /** No read is repeated in a run that is older than this. */
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration LONGEST_ATTEMPT = Duration.ofMinutes(2);

  /** Temporal makes about this many attempts in one call, before they are given more time. */
  private static final int ATTEMPTS_OF_A_CALL = 3;

  /** Some reads never answer, such as the log of a pod on a lost node. */
  private static final int CALLS_FOR_A_WHOLE_DIAGNOSIS = 3;

  private final Run run;

  SlowReads(Run run) {
    this.run = run;
  }

  /** Gives each retry longer timeouts, since a read that timed out would likely do so again. */
  Outbox.Timeouts timeouts(Node node, Outbox.Timeouts usual) {
    if (!applies(node)) {
      return usual;
    }
    Duration attempt =
        Comparators.min(attempt(node, run.step(node).calls.inGroup()), usual.total());
    Duration total =
        isEssential(node)
            ? Comparators.min(attempt.multipliedBy(ATTEMPTS_OF_A_CALL), usual.total())
            : usual.total();
    return new Outbox.Timeouts(attempt, usual.heartbeat(), total);
  }

  /**
   * A read that the diagnosis can do without is repeated once, and only if it was the worker that
   * did not answer. Otherwise each unreachable system would delay every finding.
   */
  boolean deservesRepeat(Node node, CallFailure failure) {
    if (!applies(node)) {
      return false;
    }
    boolean workerWasSlow =
        failure.neverStarted()
            || (failure.lost() && failure.code() == RunbookError.OUTCOME_UNKNOWN);
    if (isEssential(node)) {
      return workerWasSlow || failure.code() == RunbookError.TARGET_TRANSIENT;
    }
    return workerWasSlow && run.step(node).calls.inGroup() == 1 && !run.memory.report.knowsCause();
  }

  /** Whether a diagnosis found no cause, and may have missed it because a read timed out. */
  boolean deservesRepeat(Node node, ActionAnswer answer) {
    if (!applies(node)
        || !isEssential(node)
        || answer.kept()
        || !node.action().action().equals(Diagnose.CONTRACT.name())
        || run.step(node).calls.inGroup() >= CALLS_FOR_A_WHOLE_DIAGNOSIS) {
      return false;
    }
    JsonNode found = Json.mapper().valueToTree(answer.output());
    return found.path("causes").valueStream().noneMatch(one -> one.path("related").asBoolean())
        && Stream.of("unread", "unchecked")
            .flatMap(list -> found.path(list).valueStream())
            .anyMatch(read -> read.path("why").asText().equals("slow"));
  }

  void repeat(Node node) {
    StepMemory step = run.step(node);
    Instant needed = run.now.plus(PAUSE).plus(attempt(node, step.calls.inGroup() + 1));
    step.time.limitTo(Comparators.max(step.time.deadline().orElse(needed), needed));
    run.ends.rest(
        node,
        Purpose.BACKOFF,
        PAUSE,
        run.templates.label(node) + " · attempt " + (step.calls.total() + 1));
    step.say(Text.of("diagnosis.reads-again"));
  }

  private Duration attempt(Node node, int call) {
    Duration usual = run.facts(node).attempt();
    return Comparators.max(
        usual, Comparators.min(usual.multipliedBy(2L * call - 1), LONGEST_ATTEMPT));
  }

  private static boolean isEssential(Node node) {
    return node.step.head().onFailure() != OnFailure.CONTINUE && node.action().timeout().isEmpty();
  }

  private boolean applies(Node node) {
    return run.memory.follows(RuleChange.SLOW_READS_ARE_REPEATED_WHILE_THE_ALERT_FIRES)
        && run.start.body().diagnosesUnattended()
        && run.start.body().alert().isPresent()
        && run.memory.alertResolved().isEmpty()
        && run.now.isBefore(run.memory.started().orElse(run.now).plus(PATIENCE))
        && isPlainRead(node)
        && !run.ends.stopping(node);
  }

  private boolean isPlainRead(Node node) {
    return !run.tree.changes(node)
        && !run.tree.detached(node)
        && !node.task()
        && !node.aside()
        && node.action().until().isEmpty();
  }
}
