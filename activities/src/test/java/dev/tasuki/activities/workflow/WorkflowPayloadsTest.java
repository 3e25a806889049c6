package dev.tasuki.activities.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class WorkflowPayloadsTest {
  @Test
  void aResultMayHave2MiB() {
    String largest = "x".repeat((2 << 20) - 2);

    assertThat(WorkflowPayloads.decode(WorkflowPayloads.json(largest))).isEqualTo(largest);
    assertThatThrownBy(() -> WorkflowPayloads.decode(WorkflowPayloads.json(largest + "x")))
        .hasMessageContaining("2097152");
  }
}
