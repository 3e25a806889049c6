package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ListParametersTest {
  /** The nodes that a block changes, if it is given this list under these rules. */
  private static List<Object> changed(Object given, int rules) {
    Step change = SampleRunbooks.with(SampleRunbooks.action("cordon", "cordon"), "node", "${node}");
    Step.Block block =
        SampleSteps.block("all", "", "''", SampleSteps.each("each", "params.node", change));
    Parameter list = Copy.of(SampleSteps.text("node")).with("type", ParameterType.LIST).result();
    return World.of(
            Copy.of(block)
                .with("with", new TreeMap<>(Map.of("node", given)))
                .with("parameters", List.of(list))
                .result())
        .goBy(rules)
        .ended(RunState.DONE)
        .made
        .stream()
        .filter(call -> call.activity().equals("cordon"))
        .map(call -> ((ActionCall) call.input()).input().getOrDefault("node", "none"))
        .toList();
  }

  @Test
  void aBlockGetsItemsAsTheyWereGivenAndNoBlankOnesOfAText() {
    assertThat(changed(List.of(" a", "b "), RuleChange.LATEST)).containsExactly(" a", "b ");
    assertThat(changed("a,\nb\nc,", RuleChange.LATEST)).containsExactly("a", "b", "c");
  }

  @Test
  void aRunOfAnEarlierReleaseReplaysWithTheItemsThatItHad() {
    assertThat(changed(List.of(" a", "b "), 10)).containsExactly("a", "b");
    assertThat(changed("a,\nb\nc,", 10)).containsExactly("a", "b\nc", "");
  }
}
