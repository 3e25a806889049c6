package dev.tasuki.runbook.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class UnbindableFilesTest {
  private static final String PULL =
      "{ id: pull, script.run: git pull, undo: { none: It is kept. } }";
  private static final String DEPLOY =
      "{ id: deploy, script.run: ./deploy.sh, undo: { none: It stays. } }";

  private static List<String> errors(String... steps) {
    return ScriptRunbooks.errors(
        ScriptRunbooks.check(
            ScriptRunbooks.HEAD + "runner: hosts\nsteps: [" + String.join(", ", steps) + "]\n"));
  }

  private static String gate(String id, String... steps) {
    return "{ id: %s, gate: Go on, steps: [%s] }".formatted(id, String.join(", ", steps));
  }

  @Test
  void aFileThatAnEarlierStepOfTheSameGateFetchesIsRefused() {
    assertThat(errors(gate("all", PULL, DEPLOY)))
        .singleElement()
        .asString()
        .contains("calls deploy.sh,", "unbound: REASON");
    assertThat(errors(gate("all", DEPLOY, PULL))).isEmpty();
    assertThat(errors(gate("first", PULL), gate("second", DEPLOY))).isEmpty();
  }

  @Test
  void aReasonWaivesThatForTheStepAndItsShortUndo() {
    String step = "{ id: deploy, script.run: git pull && ./deploy.sh, undo: ./back.sh%s }";
    assertThat(errors(gate("all", step.formatted("")))).hasSize(2);
    assertThat(errors(gate("all", step.formatted(", unbound: The branch is reviewed.")))).isEmpty();
    assertThat(errors(gate("all", step.formatted(", unbound: ''")))).isNotEmpty();
  }

  @Test
  void aPathMayDependOnAParameterButThatOfAnUndoNotOnAResult() {
    String step =
        """
        { id: load, env: { SQL: "${params.dir}" }, script.run: 'psql -f "$SQL"', undo: [{ env: { SQL: "%s" }, script.run: 'psql -f "$SQL"' }] }\
        """;
    assertThat(errors(gate("all", step.formatted("${params.dir}/back.sql")))).isEmpty();
    assertThat(errors(gate("all", step.formatted("${steps.load.stdout}"))))
        .anyMatch(it -> it.contains("calls $SQL,"));
  }
}
