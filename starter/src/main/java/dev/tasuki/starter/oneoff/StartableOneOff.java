package dev.tasuki.starter.oneoff;

import com.google.common.collect.Maps;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.HighestRisk;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The definition of a one-off run, in the form that a start takes. */
record StartableOneOff(PinnedRunbook pin) implements StartableRunbook {
  @Override
  public RunbookDefinition definition() {
    return pin.definition();
  }

  @Override
  public String risk() {
    return HighestRisk.of(pin).word();
  }

  @Override
  public SortedMap<String, Object> parameters(SortedMap<String, Object> given) {
    return ParameterValues.check(definition(), given).valid();
  }

  @Override
  public TriggerMatcher.Found match(
      String source, SortedMap<String, Object> alert, boolean otherwise) {
    return TriggerMatcher.match(definition(), source, alert, otherwise);
  }

  /** The actions of its body. */
  List<OneOffPlan.Call> calls() {
    List<OneOffPlan.Call> calls = new ArrayList<>();
    for (PlacedStep placed : Outline.of(definition()).placedSteps()) {
      if (placed.step() instanceof Step.Action step && !placed.unwinding()) {
        calls.add(
            new OneOffPlan.Call(
                step.name(),
                step.head().title().map(title -> plain(title.text())).orElse(step.name()),
                step.action(),
                pin.facts(step.action(), step.with()).risk().word(),
                Json.tree(plainTree(step.with()))));
      }
    }
    return calls;
  }

  private static Object plainTree(Object tree) {
    return switch (tree) {
      case String template -> plain(template);
      case Map<?, ?> map -> Maps.transformValues(map, StartableOneOff::plainTree);
      case List<?> items -> items.stream().map(StartableOneOff::plainTree).toList();
      default -> tree;
    };
  }

  private static String plain(String template) {
    return TemplateText.parse(template).literal().orElse(template);
  }
}
