package dev.tasuki.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a worker records about a masked output travels with it through blocks and child runs. */
final class AlteredOutputsTest {
  private static final String FIRST =
      "- { id: first, action: flags.set, with: { flag: a, value: new } }\n";
  private static final String SECOND =
      "- { id: second, action: flags.set, with: { flag: b, value: '${%s}' }, on-failure: continue }\n";
  private static final String PARAMETER = "parameters: { v: { type: string } }\n";
  private static final String PASSED = "with: { v: '${steps.first.previous}' } }\n";

  private final PluginRun run = new PluginRun();

  @AfterEach
  void close() {
    run.close();
  }

  private void start(String previous, String steps) {
    run.plugin.flags.put("a", previous);
    run.start(FlagPlugin.version("v1", Risk.REVERSIBLE, Repeat.PROBE), steps);
  }

  @ParameterizedTest
  @CsvSource({
    "run, password=hunter2x, 1",
    "run, ***, 3",
    "block, password=hunter2x, 1",
    "block, ***, 3"
  })
  void parametersAndOutputsPassOnOnlyRealValues(String kind, String previous, int writes) {
    (kind.equals("run") ? run.children : run.blocks)
        .put("inner", SECOND.formatted("params.v") + PARAMETER + "outputs: { back: params.v }");
    start(
        previous,
        FIRST + "- { id: sub, run: inner, " + PASSED + SECOND.formatted("steps.sub.back"));

    assertThat(run.atRest().state()).isEqualTo(RunState.DONE);
    assertThat(run.plugin.writes).hasSize(writes);
  }

  @ParameterizedTest
  @CsvSource({"password=hunter2x, 0", "***, 1"})
  void aRunIsProposedOnlyWithRealValues(String previous, int proposals) {
    run.children.put("inner", SECOND.formatted("params.v") + PARAMETER);
    start(previous, FIRST + "- { id: sub, run: inner, mode: propose, " + PASSED);

    assertThat(run.atRest().results().proposals()).hasSize(proposals);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "keep: { n: size(result.previous) }, "})
  void anUndoAsksForAnOutputThatWasMasked(String keep) {
    start(
        "password=hunter2x",
        FIRST.replace("with:", keep + "with:")
            + "- { assert: run.drill, message: It did not help., on-failure: undo }");

    assertThat(run.held().code()).isEqualTo(RunbookError.UNDO_VALUES_UNKNOWN.id());
    assertThat(run.plugin.writes).containsExactly("v1 a=new");
  }
}
