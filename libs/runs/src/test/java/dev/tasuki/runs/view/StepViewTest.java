package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StepViewTest {
  private static StepView step(String path, String kind, StepState state) {
    return new StepView(
        path,
        path.length() - 1,
        kind,
        "",
        "",
        state,
        Text.EMPTY,
        0,
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void aStepThatANewerWorkerOmitsForAnUnknownReasonIsShown() {
    var json = Json.tree(step("a", "action", StepState.FAILED));
    json.put("omitted", "for-a-new-reason");

    assertThat(Json.convert(json, StepView.class).omitted()).isEmpty();
  }

  @Test
  void onlyABlockThatHasNotRunIsOneLine() {
    List<StepView> steps =
        List.of(
            step("a", "block", StepState.SKIPPED),
            step("aa", "action", StepState.NOT_RUN),
            step("b", "block", StepState.RUNNING),
            step("ba", "block", StepState.PENDING),
            step("baa", "action", StepState.PENDING),
            step("c", "steps", StepState.PENDING),
            step("ca", "action", StepState.PENDING));

    assertThat(StepView.folded(steps))
        .extracting(StepView::path)
        .containsExactly("a", "b", "ba", "c", "ca");
  }

  @Test
  void whatASkippedGroupHoldsAndEndingsThatWereNotTakenAreLeftOut() {
    List<StepView> steps =
        List.of(
            step("a", "steps", StepState.SKIPPED),
            step("aa", "action", StepState.PENDING),
            step("b", "finish", StepState.SKIPPED),
            step("c", "finish", StepState.DONE),
            step("d", "finish", StepState.PENDING));

    assertThat(StepView.folded(steps)).extracting(StepView::path).containsExactly("a", "c");
  }

  @ParameterizedTest
  @CsvSource({
    "all/refund, script.run, Run a script (refund): local",
    "refund/undo/action-1, script.run, Run a script: local",
    "all/hosts, script.hosts, List the hosts: local"
  })
  void anUntitledScriptIsToldFromTheOthersByItsId(String path, String action, String heading) {
    StepView step =
        new StepView(
            path,
            1,
            "action",
            path + " local",
            action,
            StepState.DONE,
            Text.EMPTY,
            1,
            Optional.empty(),
            Optional.empty());
    assertThat(StepHeading.text(step, Locale.ENGLISH)).isEqualTo(heading);
  }
}
