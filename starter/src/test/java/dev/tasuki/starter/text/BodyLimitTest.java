package dev.tasuki.starter.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class BodyLimitTest {
  @Test
  void aRequestMayHave1MiB() {
    assertThat(BodyLimit.check(new byte[1 << 20]).length).isEqualTo(1 << 20);
    assertThatThrownBy(() -> BodyLimit.check(new byte[(1 << 20) + 1]))
        .hasMessageContaining("1 MiB");
  }
}
