package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that is done says whether it has measured that the harm is gone. */
final class VerifiedFinishTest {
  private static RunView end(Step.Finish finish, Mode mode) {
    return new World(SampleRunbooks.of(finish), mode).go().ended(RunState.DONE).view();
  }

  @Test
  void aChangeThatIsNotVerifiedIsDoneAndSaysSoInBothLanguages() {
    RunView view = end(SampleRunbooks.done("${1 > 2}"), Mode.EXECUTE);

    assertThat(Json.tree(view)).containsEntry("verified", false).containsEntry("state", "done");
    assertThat(view.result().english()).isEqualTo("Changed, not verified. so be it");
    assertThat(view.result().in(Locale.JAPANESE)).startsWith("変更しましたが、効果は未確認です。");
    assertThat(view.withNotes(List.of()).unverified()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "${2 > 1}"})
  void aVerifiedChangeKeepsItsMessage(String verified) {
    RunView view = end(SampleRunbooks.done(verified), Mode.EXECUTE);

    assertThat(view.results().verified()).contains(true);
    assertThat(view.progress().now()).isEqualTo("done: so be it");
  }

  @ParameterizedTest
  @EnumSource(names = {"DIAGNOSE", "DRY_RUN"})
  void aRunThatChangesNothingDoesNotClaimAChange(Mode mode) {
    RunView view = end(SampleRunbooks.done("false"), mode);

    assertThat(view.results().verified()).isEmpty();
    assertThat(view.progress().now()).doesNotContain("Changed");
  }

  @Test
  void withoutTheKeyNeitherTheDefinitionNorTheViewHasTheField() {
    Step.Finish finish = SampleRunbooks.finish(FinishOutcome.DONE);

    assertThat(Json.write(finish)).doesNotContain("verified");
    assertThat(Json.tree(end(finish, Mode.EXECUTE))).doesNotContainKey("verified");
  }
}
