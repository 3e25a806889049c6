package dev.tasuki.runs.signed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkflowIdsTest {
  private static final String RUN = "node-replace:prod-a:7f3ak29q5d";

  @ParameterizedTest
  @ValueSource(strings = {"a", "鍵"})
  void anIdOf255CharactersStaysAsItIs(String letter) {
    assertThat(WorkflowIds.fit(letter.repeat(255))).isEqualTo(letter.repeat(255));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "鍵", "𠮷"})
  void longerIdsFitAndStayDifferent(String letter) {
    String one = WorkflowIds.fit("tasuki-lock:prod-a/" + letter.repeat(253) + "1");
    assertThat(one.codePoints().count()).isLessThanOrEqualTo(255);
    assertThat(one.getBytes(StandardCharsets.UTF_8).length).isLessThanOrEqualTo(1_000);
    assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(one)).isTrue();
    assertThat(one)
        .startsWith("tasuki-lock:prod-a/" + letter)
        .isEqualTo(WorkflowIds.fit(one))
        .isNotEqualTo(WorkflowIds.fit("tasuki-lock:prod-a/" + letter.repeat(253) + "2"));
  }

  @Test
  void aShortenedChildAndItsOwnChildAreFoundByTheIdsOfTheirParents() {
    String child = WorkflowIds.ofChild(RUN, "step.".repeat(60));
    String grandchild = WorkflowIds.ofChild(child, "step.".repeat(60));
    assertThat(child)
        .startsWith(RUN + ":")
        .isNotEqualTo(WorkflowIds.ofChild(RUN, "step.".repeat(61)));
    assertThat(grandchild).startsWith(child + ":").hasSizeLessThanOrEqualTo(255);
    assertThat(WorkflowIds.ofChild(RUN, "drain")).isEqualTo(RUN + ":drain");
  }
}
