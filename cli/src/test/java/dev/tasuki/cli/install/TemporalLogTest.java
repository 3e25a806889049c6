package dev.tasuki.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TemporalLogTest {
  private static String poll(String queue, String error) {
    return "time=2026-11-22T03:18:52.163 level=ERROR msg=\"Unable to call matching.PollWorkflowTaskQueue.\""
        + " service=frontend wf-task-queue-name=%s timeout=10.498132701s error=\"%s\""
            .formatted(queue, error);
  }

  @Test
  void oneFailureOfManyQueuesIsCountedAndAPanicIsKeptWhole() {
    String late = "context deadline exceeded";
    List<String> kept =
        List.of(
            poll("a", late), poll("a", "disk is full"), "panic: oh", "main.run()", "main.run()");
    String log = String.join("\n", String.join("\n", kept), poll("b", late), poll("c", late));
    List<String> written = new ArrayList<>();

    TemporalLog.copy(new BufferedReader(new StringReader(log)), written::add);

    assertThat(written.removeLast()).startsWith(poll("c", late) + " (2 more like this");
    assertThat(written).isEqualTo(kept);
  }
}
