package dev.tasuki.workflows.interpreter.forms;

import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Opens the form of an {@code ask} step, and turns the answer into the step's result. */
final class AskSteps {
  private static final int TEXT = 2_000;

  private final Run run;

  AskSteps(Run run) {
    this.run = run;
  }

  void ask(Node node, Step.Ask ask) {
    FormMemory form = run.form(node);
    StepMemory step = run.step(node);
    try {
      Bindings bindings = run.scope.of(node);
      form.text = withLines(Expressions.text(ask.text(), bindings)).english();
      form.who = named(ask, bindings);
      form.fields = new ArrayList<>();
      for (FormField field : ask.fields()) {
        form.fields.add(resolved(field, bindings));
      }
      form.checklist =
          new ArrayList<>(
              ask.checklist().stream()
                  .map(t -> Run.cut(Expressions.text(t, bindings), 500))
                  .toList());
      form.revision++;
      form.state = FormMemory.State.OPEN;
      form.opened = Optional.of(run.now);
      form.expires = Optional.empty();
      if (ask.within().isPresent()) {
        Duration within = run.templates.duration(node, ask.within().get());
        form.expires = Optional.of(run.now.plus(within));
        String summary = "waits for an answer: " + run.templates.label(node);
        form.timer = Optional.of(run.timer(node.path, Purpose.FORM_EXPIRES, within, summary));
      }
    } catch (RunbookException e) {
      run.ends.fail(node, e);
      return;
    }
    step.waitAtForm(
        Text.of("form.waiting", ValueText.anyOf(who(run, node)), Run.cut(form.text, TEXT)));
  }

  /** The text of a form keeps its lines, because it may show commands. */
  static Text withLines(String text) {
    return Text.literal(text.replaceAll("[\\p{Cntrl}&&[^\\n]]+", " ").strip()).cut(TEXT);
  }

  /** Returns who may answer; {@code @owner} is the group that owns the target. */
  static List<String> who(Run run, Node node) {
    List<String> named = run.form(node).who;
    return (named.isEmpty() ? AskedApprovers.by(node.step) : named)
        .stream().map(group -> group.equals("@owner") ? run.target(node).owner() : group).toList();
  }

  /** Evaluates the templates that name who may answer. Empty if {@code who} has no templates. */
  private static List<String> named(Step.Ask ask, Bindings bindings) {
    if (ask.who().stream().noneMatch(who -> who.contains("${"))) {
      return List.of();
    }
    List<String> named =
        ask.who().stream()
            .map(who -> Expressions.text(new Template(who), bindings).strip())
            .filter(who -> !who.isEmpty())
            .toList();
    if (named.isEmpty()) {
      throw new RunbookException(
          RunbookError.EXPRESSION_INVALID, Text.of("form.no-responder", ask.who()));
    }
    return named;
  }

  private static Parameter resolved(FormField field, Bindings bindings) {
    Parameter parameter = field.parameter();
    Optional<Object> preset =
        field
            .preset()
            .map(t -> Values.toJson(Expressions.render(t, bindings)))
            .or(parameter::defaultValue);
    List<Object> choices = parameter.choices();
    if (field.choices().isPresent()) {
      Object rendered = Values.toJson(Expressions.render(field.choices().get(), bindings));
      if (!(rendered instanceof List<?> list)) {
        throw new RunbookException(
            RunbookError.EXPRESSION_INVALID, Text.of("form.choices-not-list", parameter.name()));
      }
      choices = list.stream().filter(Objects::nonNull).map(Object.class::cast).toList();
    }
    return parameter.withValues(preset, choices);
  }

  void answered(Node node, AnswerRecord answer) {
    FormMemory form = run.form(node);
    Step.Ask ask = (Step.Ask) node.step;
    close(node);
    form.state = FormMemory.State.ANSWERED;
    form.by = Optional.of(answer.person().name());
    SortedMap<String, Object> json = run.scope.check(form.fields, answer.fields()).values();
    form.answered = Optional.of(answer.at());
    form.answer = new TreeMap<>(json);
    setResult(node, ask, json, form.by);
    run.over(node, StepState.DONE, Text.of("run.answered", answer.person().name()));
  }

  /**
   * Sets the step's result to the form's fields, {@code by} and {@code at}. They are optionals if
   * the run may continue without an answer.
   */
  private void setResult(
      Node node, Step.Ask ask, SortedMap<String, Object> json, Optional<String> by) {
    boolean maybe = ask.onTimeout() == OnTimeout.CONTINUE;
    FormMemory form = run.form(node);
    SortedMap<String, Object> bound = ParameterValues.bind(form.fields, json);
    SortedMap<String, Object> value = new TreeMap<>();
    for (Parameter field : form.fields) {
      Optional<Object> given = Optional.ofNullable(bound.get(field.name()));
      boolean wrap = maybe && field.required();
      if (wrap) {
        value.put(field.name(), given);
      } else {
        given.ifPresent(v -> value.put(field.name(), v));
      }
    }
    if (maybe) {
      value.put("by", by);
      value.put("at", by.map(_ -> run.now));
    } else {
      value.put("by", by.orElse(""));
      value.put("at", run.now);
    }
    run.step(node).result.keep(Kept.write(value));

    SortedMap<String, Alterations> altered = new TreeMap<>();
    for (int i = 0; i < form.fields.size(); i++) {
      Parameter shown = form.fields.get(i);
      Object given = json.get(shown.name());
      if (given != null) {
        altered.put(shown.name(), alterations(node, ask.fields().get(i), shown, given));
      }
    }
    run.step(node).result.markAltered(Alterations.ofParts(altered));
  }

  /** A default or choice that Tasuki has altered stays altered when a responder accepts it. */
  private Alterations alterations(Node node, FormField field, Parameter shown, Object given) {
    Alterations altered = Alterations.NONE;
    if (field.preset().isPresent()
        && shown.defaultValue().filter(preset -> looksSame(preset, given)).isPresent()) {
      altered = run.altered.of(node, field.preset().get().text());
    }
    Alterations choices = run.altered.of(node, field.choices().map(Template::text).orElse(""));
    List<?> chosen = given instanceof List<?> several ? several : List.of(given);
    for (int i = 0; i < shown.choices().size(); i++) {
      Object choice = shown.choices().get(i);
      if (chosen.stream().anyMatch(one -> looksSame(choice, one))) {
        altered = altered.and(choices.part(i));
      }
    }
    return altered.derived();
  }

  /** Ignores whitespace, because forms change line endings and trim their input. */
  private static boolean looksSame(Object offered, Object given) {
    return offered.toString().replaceAll("\\s", "").equals(given.toString().replaceAll("\\s", ""));
  }

  void expired(Node node) {
    FormMemory form = run.form(node);
    Step.Ask ask = (Step.Ask) node.step;
    form.timer = Optional.empty();
    close(node);
    Text why = Text.of("run.form.late", ValueText.anyOf(who(run, node)));
    OnTimeout then = node.aside() ? OnTimeout.UNDO : ask.onTimeout();
    switch (then) {
      case HOLD -> run.ends.hold(node, Hold.Kind.STEP, RunbookError.QUESTION_CLOSED, why, false);
      case CONTINUE -> {
        SortedMap<String, Object> presets = new TreeMap<>();
        form.fields.forEach(f -> f.defaultValue().ifPresent(v -> presets.put(f.name(), v)));
        setResult(node, ask, presets, Optional.empty());
        run.over(node, StepState.TIMED_OUT, why);
      }
      case UNDO -> {
        run.step(node).reportError(RunbookError.QUESTION_CLOSED);
        run.over(node, StepState.TIMED_OUT, why);
        if (!node.aside()) {
          run.end(RunState.FAILED, Text.join(": ", run.templates.label(node), why), true);
        }
      }
    }
  }

  void close(Node node) {
    FormMemory form = run.form(node);
    form.timer.ifPresent(run::dropTimer);
    form.timer = Optional.empty();
    form.state = FormMemory.State.CLOSED;
  }
}
