package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.changes.Tries;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TriesTest {
  @Test
  void anImpossibleTransitionIsRefused() {
    Tries tries = new Tries();
    assertThatIllegalStateException().isThrownBy(tries::fail);
    assertThatIllegalStateException().isThrownBy(() -> tries.turnToEarlier(Optional.empty()));

    tries.succeed(true);
    assertThatIllegalStateException().isThrownBy(() -> tries.ruleOut(true));

    tries.doubt();
    assertThatIllegalStateException().isThrownBy(() -> tries.replaceInputs(Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'state':'done','began':true,'changed':true,'attempts':2,'attempt':1,'group':2,'forUndo':{'id':'7'}}",
        "{'began':true,'unknown':true,'untouchedBefore':true,'reset':'r2','cleared':['r1']}",
        "{'earlier':[{'input':{'host':'a'},'approval':{'gate':'g','revision':1}}]}",
        "{'cursor':2,'items':['a'],'badItems':1,'late':true,'gaveUp':true,'reserving':4}"
      })
  void aStepOfTheLastReleaseIsWrittenAsItWasRead(String stored) {
    String json = stored.replace('\'', '"');

    assertThat(Json.tree(Json.read(json, StepMemory.class)))
        .isEqualTo(Json.read(json, Object.class));
  }
}
