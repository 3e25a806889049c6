package dev.tasuki.workflows.interpreter.forms;

import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Manual tasks, which responders do because no handler can. An unanswered task has an unknown
 * outcome, so responders are asked whether it was done before anything else is changed.
 */
final class Tasks {
  static final Text PROOF_DESCRIPTION = Text.of("task.proof-hint");

  private static final String PROOF = "proof";
  private static final int TEXT = 2_000;

  private final Run run;
  private final AskSteps forms;

  Tasks(Run run, AskSteps forms) {
    this.run = run;
    this.forms = forms;
  }

  /** Opens the form in which a responder confirms the task. */
  void ask(Node node, Duration left) {
    StepMemory step = run.step(node);
    FormMemory form = run.form(node);
    form.text = prompt(node).english();
    form.who = texts(step.inputs.values().get("who"));
    form.checklist = new ArrayList<>(texts(step.inputs.values().get("checklist")));
    form.fields = fields(step.inputs.values());
    form.revision++;
    form.state = FormMemory.State.OPEN;
    form.opened = Optional.of(run.now);
    form.expires = Optional.of(run.now.plus(left));
    String summary = "waits for a manual task: " + run.templates.label(node);
    form.timer = Optional.of(run.timer(node.path, Purpose.FORM_EXPIRES, left, summary));
    // A responder may start the task at any time from now on.
    step.tries.send(run.now);
    step.tries.act();
    step.waitAtForm(
        Text.of("task.waiting", ValueText.anyOf(AskSteps.who(run, node)), prompt(node).oneLine()));
  }

  Text prompt(Node node) {
    SortedMap<String, Object> input = run.step(node).inputs.values();
    Text text = AskSteps.withLines(String.valueOf(input.get("text")));
    boolean back = Boolean.TRUE.equals(input.get(DoTask.TAKES_BACK));
    return (back ? Text.of("task.undo-by-hand", text) : text).cut(TEXT);
  }

  /** Whether Tasuki added this field, and not the runbook. */
  boolean isOwnProof(Node node, Parameter field) {
    return !(run.step(node).inputs.values().get("fields") instanceof Map<?, ?> wanted
        && wanted.containsKey(field.name()));
  }

  private static List<String> texts(@Nullable Object list) {
    return list instanceof List<?> all ? all.stream().map(String::valueOf).toList() : List.of();
  }

  private static List<Parameter> fields(SortedMap<String, Object> input) {
    List<Parameter> fields = new ArrayList<>();
    if (input.get("fields") instanceof Map<?, ?> wanted) {
      wanted.forEach((name, what) -> fields.add(field(String.valueOf(name), String.valueOf(what))));
    }
    boolean asked = fields.stream().anyMatch(field -> field.name().equals(PROOF));
    if (Boolean.TRUE.equals(input.get(PROOF)) && !asked) {
      fields.add(field(PROOF, PROOF_DESCRIPTION.english()));
    }
    return fields;
  }

  private static Parameter field(String name, String what) {
    return new Parameter(
        name,
        ParameterType.STRING,
        Optional.empty(),
        Optional.of(what),
        false,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.of(1L),
        Optional.of(300L),
        Optional.empty());
  }

  ActionAnswer answered(Node node, AnswerRecord answer) {
    FormMemory form = run.form(node);
    forms.close(node);
    form.state = FormMemory.State.ANSWERED;
    form.by = Optional.of(answer.person().name());
    form.answered = Optional.of(answer.at());
    form.answer = new TreeMap<>(answer.fields());
    SortedMap<String, Object> fields = new TreeMap<>(answer.fields());
    SortedMap<String, Object> output = new TreeMap<>();
    output.put("changed", true);
    output.put("by", answer.person().name());
    output.put("at", answer.at().toString());
    output.put(PROOF, Optional.ofNullable(fields.get(PROOF)).map(String::valueOf).orElse(""));
    output.put("fields", fields);
    return new ActionAnswer(output, true);
  }

  void expired(Node node) {
    run.form(node).timer = Optional.empty();
    Text why = Text.of("task.expired", ValueText.anyOf(AskSteps.who(run, node)));
    forms.close(node);
    if (run.memory.follows(RuleChange.NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME)
        || (!node.aside() && node.step.head().onFailure() == OnFailure.HOLD)) {
      run.ends.askWhatHappened(node, why);
    } else {
      run.ends.fail(node, RunbookError.OUTCOME_UNKNOWN, why, StepState.UNKNOWN);
    }
  }

  /**
   * Stops a task when the run is ending. Somebody may be working on it, so responders are first
   * asked whether it was done.
   */
  void stopped(Node node) {
    forms.close(node);
    run.ends.askWhatHappened(node, Text.of("task.unconfirmed"));
  }
}
