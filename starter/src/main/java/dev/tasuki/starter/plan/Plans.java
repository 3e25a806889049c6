package dev.tasuki.starter.plan;

import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.plan.PlannedChanges;
import dev.tasuki.protocol.plan.PlannedScripts;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.runbook.plan.ShownTemplates;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a run's plan of changes and approvals, without reading the target. */
public final class Plans {
  private Plans() {}

  /** The approval requests of a runbook, and who may answer them. */
  public interface Gates {
    List<PlanAnswer.PlannedGate> of(PinnedRunbook runbook, ShownTemplates shown);
  }

  /**
   * The plan of a start.
   *
   * @param changing whose changes are listed: the runbook itself, or what it runs over a ring
   * @param language of the runbook's texts
   */
  public static PlanAnswer of(
      PinnedRunbook runbook,
      PinnedRunbook changing,
      Target target,
      SortedMap<String, Object> parameters,
      Gates gates,
      List<String> open,
      Locale language) {
    SortedMap<String, Object> bound = ParameterValues.bind(changing.definition(), parameters);
    Bindings bindings =
        Bindings.of(
            Map.of(
                "params",
                bound,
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

    KnownText known = KnownText.inWords(bindings, language).within(runbook.definition());
    return new PlanAnswer(
        runbook.definition().id(),
        runbook.definition().title(),
        runbook.digest(),
        target,
        parameters,
        // The targets of a ring may have settings of their own, so nothing is ruled out there.
        PlannedChanges.of(changing, changing.equals(runbook) ? known.decidedBy(bound) : known),
        PlannedSteps.of(runbook, KnownText.withExpressions(bindings, language)),
        gates.of(runbook, known),
        open,
        runbook.allSettings(),
        PlannedScripts.of(changing, known));
  }

  /** Whether whoever executes it types the name of its target: in production a yes is too quick. */
  public static boolean needsTypedTarget(PlanAnswer plan) {
    return plan.target().isPlace() && plan.target().environment().equals("production");
  }
}
