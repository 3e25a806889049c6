package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.ChildVariant;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.Reply;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.values.type.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Puts one question in place of each guard that a test answers as a whole. */
final class SimulatedGuards {
  private SimulatedGuards() {}

  /** The ids of these guards. */
  static Set<String> answered(PinnedRunbook runbook, RunbookTestCase test) {
    return test.answers().entrySet().stream()
        .filter(entry -> runbook.guards().containsKey(entry.getKey()))
        .filter(entry -> entry.getValue().stream().allMatch(Reply.Holds.class::isInstance))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  static PinnedRunbook in(PinnedRunbook runbook, Set<String> answered) {
    SortedMap<String, ActionFacts> actions = new TreeMap<>(runbook.actions());
    answered.forEach(id -> actions.put(id, facts(id)));
    List<ChildVariant> variants =
        runbook.variants().stream()
            .map(child ->
                new ChildVariant(
                    child.scope(),
                    child.definition(),
                    asked(child.guards(), answered),
                    child.settings()))
            .toList();
    return new PinnedRunbook(
        runbook.definition(),
        asked(runbook.guards(), answered),
        runbook.runbooks(),
        actions,
        runbook.settings(),
        variants);
  }

  private static SortedMap<String, GuardDefinition> asked(
      SortedMap<String, GuardDefinition> guards, Set<String> answered) {
    SortedMap<String, GuardDefinition> all = new TreeMap<>(guards);
    all.replaceAll((id, guard) -> answered.contains(id) ? asked(guard) : guard);
    return all;
  }

  private static GuardDefinition asked(GuardDefinition guard) {
    Step ask = new ActionBuilder(Step.Head.of("answer", OnFailure.HOLD), guard.id()).build();
    Step judge =
        new Step.Assert(
            Step.Head.of("holds", OnFailure.UNDO),
            new Expression("steps.answer.holds"),
            new Template("The guard " + guard.id() + " does not hold, says the test."));
    return new GuardDefinition(guard.id(), guard.title(), guard.parameters(), List.of(ask, judge));
  }

  private static ActionFacts facts(String id) {
    return new ActionFacts(
        id,
        Risk.READ,
        Repeat.SAFE,
        Duration.ofSeconds(20),
        Duration.ofSeconds(30),
        Duration.ofMinutes(5),
        Duration.ZERO,
        Optional.empty(),
        new Inverse.NotNeeded("It changes nothing."),
        Fidelity.NONE,
        List.of(),
        List.of(),
        new ValueType.Structure(
            "trial.Guard", List.of(new ValueType.Field("holds", new ValueType.Bool()))),
        List.of());
  }
}
