package dev.tasuki.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class CpuTimeTest {
  @Test
  void aChildCountsAfterItHasEnded() throws Exception {
    Duration before = CpuTime.used();

    // The kernel kills it when it has used one second.
    new ProcessBuilder("sh", "-c", "ulimit -t 1; while :; do :; done").start().waitFor();

    assertThat(CpuTime.used().minus(before)).isGreaterThan(Duration.ofMillis(500));
  }
}
