package dev.tasuki.interpreter.forms;

import dev.tasuki.attempt.ActionAnswer;
import dev.tasuki.catalogue.people.DoTask;
import dev.tasuki.definition.OnFailure;
import dev.tasuki.definition.Parameter;
import dev.tasuki.definition.ParameterType;
import dev.tasuki.interpreter.context.Node;
import dev.tasuki.interpreter.context.Run;
import dev.tasuki.interpreter.state.FormMemory;
import dev.tasuki.interpreter.state.Purpose;
import dev.tasuki.interpreter.state.StepMemory;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.record.AnswerRecord;
import dev.tasuki.run.StepState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Has people do what no hand can. Silence says nothing about whether it was done: then people are
 * asked that, before anything else is changed.
 */
final class Tasks {
  private static final String PROOF = "proof";
  private static final int TEXT = 2_000;

  private final Run run;
  private final AskSteps forms;

  Tasks(Run run, AskSteps forms) {
    this.run = run;
    this.forms = forms;
  }

  /** Opens the form by which somebody says that it is done. */
  void ask(Node node, Duration left) {
    StepMemory step = run.step(node);
    FormMemory form = run.form(node);
    boolean back = Boolean.TRUE.equals(step.input.get(DoTask.TAKES_BACK));
    String text = String.valueOf(step.input.get("text"));
    form.text = Run.cut(back ? "Take this back by hand: " + text : text, TEXT);
    form.who = texts(step.input.get("who"));
    form.checklist = new ArrayList<>(texts(step.input.get("checklist")));
    form.fields = fields(step.input);
    form.revision++;
    form.state = FormMemory.State.OPEN;
    form.opened = Optional.of(run.now);
    form.expires = Optional.of(run.now.plus(left));
    String summary = "the time for " + run.label(node) + " is up";
    form.timer = Optional.of(run.timer(node.path, Purpose.FORM_EXPIRES, left, summary));
    // From now on somebody may be at it.
    step.began = true;
    step.waitAtForm(
        "waits for " + String.join(" or ", AskSteps.who(run, node)) + " to do it: " + form.text);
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
      fields.add(field(PROOF, "Where it can be seen, such as a ticket or a URL."));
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
        Optional.of(300L));
  }

  /** Takes an answer that was checked: it is done. */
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

  /** Nobody said that it is done in time. */
  void expired(Node node) {
    run.form(node).timer = Optional.empty();
    String why =
        "nobody of "
            + String.join(" or ", AskSteps.who(run, node))
            + " said in time that it is done, and somebody may have begun";
    forms.close(node);
    if (!node.aside() && node.step.head().onFailure() == OnFailure.HOLD) {
      run.ends.askWhatHappened(node, why);
    } else {
      run.ends.fail(node, RunbookError.OUTCOME_UNKNOWN, why, StepState.UNKNOWN);
    }
  }

  /** The run is on its way out while somebody may be at it: whether it was done is asked first. */
  void stopped(Node node) {
    forms.close(node);
    run.ends.askWhatHappened(node, "it was asked for, and nobody has said whether it was done");
  }
}
