package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LineReportsTest {
  private final List<String> told = new ArrayList<>();
  private long nanos;
  private final LineReports reports =
      new LineReports(line -> told.add(line.english()), () -> nanos);

  @Test
  void whatIsOverInAMomentIsNotTold() {
    see("0 of 2 pods are gone");
    after(1);
    see("1 of 2 pods are gone");
    assertThat(told).isEmpty();
  }

  @Test
  void whatGoesOnIsToldOnceAndAgainWhenItIsAnotherButRarely() {
    after(3);
    see("web waits for budget shop/web");
    after(30);
    see("web waits for budget shop/web");
    see("1 of 2 pods are gone");
    after(3);
    see("2 of 2 pods are gone");
    assertThat(told).containsExactly("web waits for budget shop/web", "1 of 2 pods are gone");
    after(15);
    see("2 of 2 pods are gone");
    assertThat(told).hasSize(3);
  }

  @Test
  void progressWithoutALineIsForTheNextAttemptAndNotForPeople() {
    after(60);
    reports.see(new TreeMap<>(Map.of("instanceId", "i-1", "line", 7)));
    assertThat(told).isEmpty();
  }

  @Test
  void aFailureThatTemporalRetriesIsToldLessAndLessOften() {
    for (int attempt = 1; attempt <= 9; attempt++) {
      for (RunbookError code : List.of(RunbookError.TARGET_THROTTLED, RunbookError.TARGET_DENIED)) {
        ActivityTask task =
            new ActivityTask(
                "get",
                Optional.empty(),
                attempt,
                Duration.ZERO,
                Duration.ZERO,
                _ -> Heartbeats.Standing.CURRENT,
                line -> told.add(line.lineText().english()),
                _ -> {},
                () -> nanos);
        LineReports.failed(
            task,
            "read",
            new FailureMapper(List.of())
                .map(
                    new RunbookException(code, Text.literal("no " + attempt)),
                    new FailureMapper.Progress("get", false, false)));
      }
    }

    assertThat(told)
        .isEqualTo(
            Stream.of(2, 4, 8)
                .map(it -> RunbookError.TARGET_THROTTLED.id() + " no " + it + "; tried again")
                .toList());
  }

  private void after(int seconds) {
    nanos += Duration.ofSeconds(seconds).toNanos();
  }

  private void see(String line) {
    reports.see(new TreeMap<>(Map.of("line", line)));
  }
}
