package dev.tasuki.activities.aws.generic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.catalogue.aws.ReadMetric;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ReadMetricHandlerTest {
  @AutoClose private final QueuedAws aws = new QueuedAws();
  private final RecordingAttempt attempt = new RecordingAttempt(Calls.of("a", "b"));

  private ReadMetric.Output read(Duration window) {
    return new ReadMetricHandler(aws.calls(), attempt)
        .read(
            new ReadMetric.Input(
                "AWS/RDS",
                "CPUUtilization",
                Map.of("Id", "orders"),
                "p99",
                window,
                Duration.ofMinutes(5),
                ""),
            attempt);
  }

  private void page(String status, String points, String next) {
    aws.then(
        200,
        "<R><GetMetricDataResult><MetricDataResults><member><StatusCode>%s</StatusCode>%s</member></MetricDataResults>%s</GetMetricDataResult></R>"
            .formatted(status, points, next));
  }

  private static String point(String time, int value) {
    return "<Timestamps><member>2026-11-22T%s:00Z</member></Timestamps><Values><member>%d</member></Values>"
        .formatted(time, value);
  }

  @Test
  void thePointsOfAllPagesAreSummedUp() {
    page("PartialData", point("07:55", 10), "<NextToken>1</NextToken>");
    page("Complete", point("07:50", 30), "");
    ReadMetric.Output read = read(Duration.ofMinutes(10));
    assertThat(List.of(read.value(), read.min(), read.max(), read.average(), read.sum()))
        .containsExactly(10.0, 10.0, 30.0, 20.0, 40.0);
    assertThat(read.requestIds()).hasSize(2);
  }

  @Test
  void theWindowIsWholePeriodsBackFromTheLook() {
    page("Complete", "", "");
    attempt.pause(Duration.ofSeconds(90));
    assertThat(read(Duration.ofMinutes(12)).found()).isFalse();
    assertThat(aws.asked().getFirst())
        .contains(
            "StartTime=2026-11-22T07%3A51%3A00Z",
            "EndTime=2026-11-22T08%3A01%3A00Z", "Stat=p99", "Value=orders");
    assertThatThrownBy(() -> read(Duration.ofMinutes(4))).hasMessageContaining("1 to 1,000 times");
  }

  @Test
  void aForbiddenMetricIsNotOneWithoutData() {
    page("Forbidden", "", "");
    assertThatThrownBy(() -> read(Duration.ofMinutes(10))).hasMessageContaining("Forbidden");
  }
}
