package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.state.Hold;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The steps that only evaluate expressions: {@code set}, {@code assert}, {@code finish}. */
final class ExpressionSteps {
  private static final int LONGEST_FIX = 150;

  private final Run run;

  ExpressionSteps(Run run) {
    this.run = run;
  }

  void set(Node node, Step.Set set) {
    try {
      SortedMap<String, Object> values = StepBindings.evaluate(set.values(), run.scope.of(node));
      run.step(node).result.keep(Kept.write(values));
      run.step(node).result.markAltered(run.altered.of(node, set.values()));
      run.over(node, StepState.DONE, Text.EMPTY);
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  void check(Node node, Step.Assert assertion) {
    try {
      if (Expressions.test(assertion.condition(), run.scope.of(node))) {
        run.over(node, StepState.DONE, Text.EMPTY);
        return;
      }
      Text message = Text.literal(Expressions.report(assertion.message(), run.scope.of(node)));
      if (run.dryRun.begun()) {
        run.dryRun.passBy(node, Text.of("assert.would-fail", message));
        return;
      }
      OnFailure then = node.aside() ? OnFailure.CONTINUE : run.ends.afterFailure(node);
      run.step(node).reportError(RunbookError.ASSERT_FAILED);
      switch (then) {
        case HOLD ->
            run.ends.hold(node, Hold.Kind.STEP, RunbookError.ASSERT_FAILED, message, false);
        case CONTINUE -> run.over(node, StepState.FAILED, message);
        case UNDO -> {
          run.over(node, StepState.FAILED, message);
          run.end(RunState.REFUSED, message, true);
        }
      }
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  void finish(Node node, Step.Finish finish) {
    try {
      Optional<Offer> offer = finish.offer().map(it -> offer(node, it));
      String written = Expressions.report(finish.message(), run.scope.of(node));
      String said =
          offer
              .map(it ->
                  (inLanguageOf(finish, it.note()) + " " + written.strip())
                      .strip()
                      .replace("。 ", "。"))
              .orElse(written);
      Text message =
          finish.finding().isPresent()
              ? new FinishFindings(run).ending(node, finish.finding().get(), said)
              : Text.literal(said);
      Optional<Boolean> verified = verified(node, finish);
      if (verified.equals(Optional.of(false))) {
        message = Text.of("run.unverified", message);
      }
      if (!run.memory.isEnding()) {
        run.memory.report.finish(
            verified,
            finish
                .fix()
                .map(title -> Expressions.report(title, run.scope.of(node)))
                .or(() -> offer.map(it -> inLanguageOf(finish, it.title())))
                .map(title -> Text.literal(title).oneLine().cut(LONGEST_FIX).english())
                .filter(title -> !title.isBlank()));
      }
      if (finish.next().isPresent()) {
        run.propose(node, run.templates.text(node, finish.next().get()), finish.with());
      }
      offer
          .filter(it -> !it.runbook().isEmpty())
          .ifPresent(it -> run.proposeRendered(node, it.runbook(), new TreeMap<>(it.parameters())));
      run.over(node, StepState.DONE, message);
      switch (finish.outcome()) {
        case DONE -> run.end(RunState.DONE, message, false);
        case NO_ACTION -> run.end(RunState.NO_ACTION, message, false);
        case HANDED_OVER -> run.end(RunState.HANDED_OVER, message, false);
        case REFUSED -> run.end(RunState.REFUSED, message, true);
        case FAILED -> run.end(RunState.FAILED, message, true);
      }
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  private Offer offer(Node node, Template template) {
    return Json.convert(Expressions.renderTree(template.text(), run.scope.of(node)), Offer.class);
  }

  private static String inLanguageOf(Step.Finish finish, Text text) {
    return text.in(Locale.of(finish.finding().orElseThrow().language()));
  }

  /** Only mode {@code execute} has changes to verify. Any value but true means unverified. */
  private Optional<Boolean> verified(Node node, Step.Finish finish) {
    return finish
        .verified()
        .filter(_ -> run.start.body().mode() == Mode.EXECUTE)
        .map(template -> Expressions.text(template, run.scope.of(node)).equals("true"));
  }
}
