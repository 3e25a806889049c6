package dev.tasuki.workflows.run;

import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.run.memo.WaitingMemo;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.EncodedValues;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInfo;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A run that could begin, or why it could not. */
sealed interface Started {
  /** One that could. */
  record Fine(
      RunInput input, Interpreter interpreter, Announcements announcements, RunReference reference)
      implements Started {}

  /** A workflow whose input is not a valid start for it. */
  record Refused(RunbookError code, Text why) implements Started {}

  /** Reads what a workflow was started with, and whether it fits it. */
  static Started read(EncodedValues arguments, LiveLines lines, WaitingMemo waiting) {
    WorkflowInfo info = Workflow.getInfo();
    RunInput input;
    try {
      input = arguments.get(0, RunInput.class);
    } catch (DataConverterException e) {
      RunRules.requireKnownInUnreadable(arguments);
      return new Refused(RunbookError.USAGE_WRONG, Text.of("start.invalid-input"));
    }
    if (info.getContinuedExecutionRunId().isPresent()) {
      input
          .carried()
          .map(Carried::memory)
          .map(RuleChange::rulesOf)
          .ifPresent(RunRules::requireKnown);
    }
    StartRecord start = input.start().body();
    if (!start.workflowId().equals(info.getWorkflowId())) {
      return new Refused(
          RunbookError.UNAUTHENTICATED, Text.of("start.other-run", start.workflowId()));
    }
    if (!start.definitionDigest().equals(input.runbook().digest())) {
      return new Refused(RunbookError.UNAUTHENTICATED, Text.of("start.other-definition"));
    }
    if (!input.runbook().definition().id().equals(info.getWorkflowType())) {
      return new Refused(
          RunbookError.USAGE_WRONG, Text.of("start.other-type", input.runbook().definition().id()));
    }
    if (input.carried().isPresent() && info.getContinuedExecutionRunId().isEmpty()) {
      return new Refused(RunbookError.UNAUTHENTICATED, Text.of("start.unexpected-memory"));
    }
    RunReference reference =
        new RunReference(
            info.getWorkflowId(), info.getFirstExecutionRunId(), info.getWorkflowType());
    try {
      Interpreter interpreter =
          new Interpreter(
              input.runbook(),
              input.start(),
              reference,
              Lineages.of(input, Lineages.RunIds.of(info)),
              WorkflowUnsafe.deadlockDetectorOff(input::memory),
              Instant.ofEpochMilli(Workflow.currentTimeMillis()));
      SortedMap<String, String> messages =
          input.carried().map(Carried::messages).orElseGet(TreeMap::new);
      return new Fine(
          input,
          interpreter,
          new Announcements(
              interpreter,
              reference,
              () -> lines.over(interpreter.announced()),
              input.announce(),
              start.occasion(),
              messages,
              waiting),
          reference);
    } catch (RunbookException e) {
      return new Refused(e.error(), CauseText.message(e));
    }
  }

  /** Warns of an open run that must replay under rules with known faults. For queries only. */
  default RunView warned(RunView view) {
    if (!(this instanceof Fine fine)
        || view.state().ended()
        || view.start().mode() != Mode.EXECUTE
        || !fine.interpreter().followsFaultyRules()) {
      return view;
    }
    return view.withNotes(
        Stream.concat(
                view.progress().noteTexts().stream(), Stream.of(Text.of("older-rules.warning")))
            .toList());
  }

  /** The view with what is known of its messages to users. */
  default RunView noted(RunView view) {
    return this instanceof Fine fine ? fine.announcements().noted(view) : view;
  }
}
