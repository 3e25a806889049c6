package dev.tasuki.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step that nobody named is shown to people only where something is wrong. */
final class StepViewTest {
  private static StepView step(String path, String title, String action, StepState state) {
    return new StepView(
        path, 0, "assert", title, action, state, "", 1, Optional.empty(), Optional.empty());
  }

  /** The states in which people see it. */
  private static List<StepState> shown(String path, String title, String action) {
    return Arrays.stream(StepState.values())
        .filter(state -> !step(path, title, action, state).quiet())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "assert-1",
        "assert-12",
        "replace/assert-2",
        "each.0/finish-1",
        "cordon/undo/set-1",
        "choose-1",
        "wait-3",
        "steps-1",
        "parallel-1",
        "run-2"
      })
  void whatNobodyNamedIsShownOnlyWhereSomethingIsWrong(String path) {
    StepState[] wrong = {
      StepState.FAILED, StepState.TIMED_OUT, StepState.DENIED, StepState.UNKNOWN, StepState.HELD
    };
    assertThat(shown(path, "", "")).containsExactlyInAnyOrder(wrong);
    // A run calls a step without a title by its path.
    assertThat(shown(path, path, "")).containsExactlyInAnyOrder(wrong);
  }

  @ParameterizedTest
  @CsvSource({
    "assert-1, Are there enough nodes?, ''",
    "enough, '', ''",
    "replace, replace, ''",
    "each.0, each.0 n1, ''",
    "action-1, '', kubernetes.list",
    "assert-1/look, '', ''"
  })
  void whatHasAnIdATitleOrAnActionIsAlwaysShown(String path, String title, String action) {
    assertThat(shown(path, title, action)).containsExactly(StepState.values());
  }
}
