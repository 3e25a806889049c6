package dev.tasuki.workflows.interpreter.forms;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.parameter.ParameterValues.Complaint;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.view.RefusalLines;
import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Opens forms, and checks and takes what users answer. */
public final class Forms {
  private final Run run;
  private final AskSteps asks;
  private final Tasks tasks;

  public Forms(Run run) {
    this.run = run;
    this.asks = new AskSteps(run);
    this.tasks = new Tasks(run, asks);
    run.receivers.timer(Purpose.FORM_EXPIRES, this::expired);
  }

  public void ask(Node node, Step.Ask ask) {
    asks.ask(node, ask);
  }

  public void askTask(Node node, Duration left) {
    tasks.ask(node, left);
  }

  /** Closes the form. A manual task is held, because a responder may be working on it. */
  public void stop(Node node) {
    if (node.task()) {
      tasks.stopped(node);
    } else {
      asks.close(node);
    }
  }

  private void expired(Node node) {
    if (node.task()) {
      tasks.expired(node);
    } else {
      asks.expired(node);
    }
  }

  /** Validates an answer, without side effects. */
  public void check(AnswerRecord answer, Instant now) {
    run.clicks.checkRun(answer.workflowId(), answer.firstRunId());
    if (run.clicks.told(answer.clickId(), answer.person()).isPresent()) {
      return;
    }
    FormMemory form = run.memory.forms().get(answer.step());
    if (form == null || form.revision == 0) {
      throw new RunbookException(
          RunbookError.QUESTION_CLOSED, Text.of("form.not-open", answer.step(), open()));
    }
    if (form.state != FormMemory.State.OPEN
        || form.expires.map(e -> !now.isBefore(e)).orElse(false)) {
      throw new RunbookException(
          RunbookError.QUESTION_CLOSED,
          Text.of(
              "form.not-answerable",
              answer.step(),
              form.by
                  .map(by -> Text.of("form.state.answered", by))
                  .orElse(Text.of("form.state.closed")),
              open()));
    }
    if (answer.revision() != form.revision) {
      throw new RunbookException(
          RunbookError.QUESTION_CHANGED,
          Text.of("form.old-revision", answer.revision(), form.revision));
    }
    List<String> who = AskSteps.who(run, run.tree.node(answer.step()));
    if (!Quorum.inAny(answer.person(), who)) {
      throw new RunbookException(
          RunbookError.NOT_APPROVER,
          Text.of("form.not-responder", answer.person().name(), String.join(", ", who)));
    }
    checkFields(form, answer);
  }

  private static void checkFields(FormMemory form, AnswerRecord answer) {
    List<Text> wrong = new ArrayList<>();
    for (Complaint complaint :
        ParameterValues.checkFields(form.fields, answer.fields()).complaints()) {

      wrong.add(RefusalLines.aboutField(complaint.parameter(), complaint.whole()));
    }
    List<Integer> missing =
        IntStream.rangeClosed(1, form.checklist.size())
            .boxed()
            .filter(number -> !answer.ticked().contains(number))
            .toList();
    for (int number : missing) {
      wrong.add(Text.of("form.item-not-ticked", number, form.checklist.get(number - 1)));
    }
    if (!wrong.isEmpty()) {
      throw new RunbookException(RunbookError.PARAMETER_INVALID, Text.join("\n- ", wrong));
    }
  }

  private Text open() {
    return ValueText.paths(
        run.memory.forms(), form -> form.state == FormMemory.State.OPEN, Text.of("value.none"));
  }

  /** Applies a validated answer. A manual task's result is passed to {@code taskDone}. */
  public void take(Signed<AnswerRecord> signed, BiConsumer<Node, ActionAnswer> taskDone) {
    AnswerRecord answer = signed.body();
    if (run.clicks.told(answer.clickId(), answer.person()).isEmpty()) {
      Node node = run.tree.node(answer.step());
      if (node.task()) {
        taskDone.accept(node, tasks.answered(node, answer));
      } else {
        asks.answered(node, answer);
      }
      run.clicks.count(answer.clickId(), answer.person(), Text.of("answer.noted"));
    }
  }

  public List<OpenForm> shown() {
    List<OpenForm> forms = new ArrayList<>();
    for (Node node :
        run.tree.inOrder(run.memory.forms(), form -> form.state == FormMemory.State.OPEN)) {
      FormMemory form = run.form(node);
      if (node.step instanceof Step.Ask || node.task()) {
        forms.add(
            new OpenForm(
                node.path,
                form.revision,
                node.task() ? tasks.prompt(node) : Text.literal(form.text),
                AskSteps.who(run, node),
                form.fields.stream().map(field -> field(node, field)).toList(),
                form.checklist,
                form.opened.orElse(Instant.EPOCH),
                form.expires));
      }
    }
    return forms;
  }

  private AskedField field(Node node, Parameter field) {
    String description = field.description().orElse("");
    return new AskedField(
        field.name(),
        field.of().map(of -> field.type().word() + " of " + of.word()).orElse(field.type().word()),
        node.task() && tasks.isOwnProof(node, field)
            ? Tasks.PROOF_DESCRIPTION
            : Text.literal(description),
        field.required(),
        field.defaultValue().stream().toList(),
        field.choices());
  }
}
