package dev.tasuki.starter.plan;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.record.Target;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Says what a start would change and ask, as far as that is known without looking. */
public final class Plans {
  private static final int LONGEST = 300;
  private static final Pattern CODE = Pattern.compile("\\$\\{([^}]*)}");

  private final PinnedRunbook runbook;
  private final Bindings bindings;

  private Plans(PinnedRunbook runbook, Bindings bindings) {
    this.runbook = runbook;
    this.bindings = bindings;
  }

  /** The approval requests of a runbook, and who may answer them. */
  public interface Gates {
    List<PlanAnswer.Question> of(PinnedRunbook runbook, Function<Template, String> shown);
  }

  /**
   * The plan of a start.
   *
   * @param changing whose changes are listed: the runbook itself, or what it runs over a ring
   */
  public static PlanAnswer of(
      PinnedRunbook runbook,
      PinnedRunbook changing,
      Target target,
      SortedMap<String, Object> parameters,
      Gates gates,
      List<String> open) {
    Bindings bindings =
        Bindings.of(
            Map.of(
                "params",
                ParameterValues.bind(changing.definition(), parameters),
                "target",
                new TreeMap<String, Object>(
                    Map.of(
                        "name",
                        target.name(),
                        "account",
                        target.account(),
                        "region",
                        target.region(),
                        "environment",
                        target.environment(),
                        "id",
                        target.id().orElse(""),
                        "eks",
                        target.eks().orElse("")))));
    Plans plans = new Plans(changing, bindings);
    return new PlanAnswer(
        runbook.definition().id(),
        runbook.definition().title(),
        runbook.digest(),
        target,
        parameters,
        plans.changes(),
        PlannedSteps.of(runbook, plans::shown),
        gates.of(runbook, plans::shown),
        open,
        runbook.allSettings());
  }

  /** Whether whoever executes it types the name of its target: in production a yes is too quick. */
  public static boolean needsTypedTarget(PlanAnswer plan) {
    return plan.target().isPlace() && plan.target().environment().equals("production");
  }

  private List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    for (PlacedStep placed : Outline.of(runbook.definition()).placedSteps()) {
      if (placed.step() instanceof Step.Action action && !placed.unwinding()) {
        ActionFacts facts = runbook.facts(action.action(), action.with());
        if (facts.risk().changes()) {
          changes.add(change(placed, action, facts));
        }
      }
    }
    return changes;
  }

  private Change change(PlacedStep placed, Step.Action action, ActionFacts facts) {
    Text undo = undo(action, facts);
    return new Change(
        action.name(),
        action.head().title().map(this::shown).or(action::awsOperation).orElse(""),
        action.action(),
        PlannedSteps.risk(action, facts).word(),
        placed.gated().flatMap(gated -> gated.step().gate()).map(Gate::ask).map(this::shown),
        undo.english(),
        undo);
  }

  private Text undo(Step.Action action, ActionFacts facts) {
    if (action.undo().isPresent()) {
      return switch (action.undo().get()) {
        case Undo.None none -> Text.of("none", Bounded.line(none.why(), LONGEST));
        case Undo.BySteps steps ->
            Text.literal(String.join(", ", steps.steps().stream().map(Step::name).toList()));
      };
    }
    return switch (facts.inverse()) {
      case Inverse.ByAction inverse -> Text.literal(inverse.action());
      case Inverse.NotNeeded reason ->
          Text.of("none", Text.unkeyed(Bounded.line(reason.why(), LONGEST)));
      case Inverse.Unknown _ -> Text.of("none.2");
    };
  }

  /** A template with what is known; what only the run will know stands in angle brackets. */
  private String shown(Template template) {
    String text;
    try {
      text = Expressions.text(template, bindings);
    } catch (RunbookException e) {
      text = CODE.matcher(template.text()).replaceAll("<$1>");
    }
    return Bounded.line(text, LONGEST);
  }
}
