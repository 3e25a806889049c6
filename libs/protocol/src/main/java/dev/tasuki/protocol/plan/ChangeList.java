package dev.tasuki.protocol.plan;

import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.StepConditions;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a runbook may change, in one language: the part of a {@link PlanCard} that needs no target.
 *
 * @param heading also says if nothing is changed
 * @param rows without the changes that are ruled out; those that read alike stand once
 * @param runbooks a sentence for each runbook that it may execute
 */
public record ChangeList(String heading, List<ChangeRow> rows, List<String> runbooks) {
  public static ChangeList of(List<Change> changes, List<PlannedStep> steps, Locale language) {
    List<ChangeRow> rows = new ArrayList<>();
    Optional<String> lastGate = Optional.empty();
    for (Change change : distinct(changes, language)) {
      rows.add(ChangeRow.of(change, change.gate().equals(lastGate), language));
      lastGate = change.gate();
    }
    List<String> runbooks =
        steps.stream()
            .filter(ChangeList::executesRunbook)
            .map(step -> step.words().getFirst())
            .map(id ->
                id.matches("[\\w-]+")
                    ? Text.of("planned.runs", id).in(language)
                    : Text.of("planned.runs.chosen").in(language))
            .distinct()
            .toList();
    return new ChangeList(
        Text.of(rows.isEmpty() && runbooks.isEmpty() ? "planned.nothing" : "planned.changes")
            .in(language),
        List.copyOf(rows),
        runbooks);
  }

  private static boolean executesRunbook(PlannedStep step) {
    return step.kind() == PlannedStep.Kind.RUN
        && (step.words().size() == 1 || step.words().getLast().equals("execute"));
  }

  /** Branches often have the same change, which then keeps the conditions that they share. */
  private static List<Change> distinct(List<Change> changes, Locale language) {
    Map<List<Object>, Change> distinct = new LinkedHashMap<>();
    for (Change it : changes) {
      if (!it.ruledOut()) {
        distinct.merge(
            List.of(it.title(), it.action(), it.risk(), it.gate(), it.undoText(), it.undoTitles()),
            it,
            (one, other) -> merged(one, other, language));
      }
    }
    return List.copyOf(distinct.values());
  }

  private static Change merged(Change one, Change other, Locale language) {
    List<String> shared = one.when().stream().filter(other.when()::contains).toList();
    if (shared.isEmpty() && !one.when().isEmpty() && !other.when().isEmpty()) {
      shared = List.of(StepConditions.untitled(language));
    }
    return new Change(
        one.step(),
        one.title(),
        one.action(),
        one.risk(),
        one.gate(),
        one.undoText(),
        shared,
        one.undoTitles(),
        false);
  }
}
