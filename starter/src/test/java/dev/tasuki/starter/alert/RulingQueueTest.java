package dev.tasuki.starter.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.trigger.AlertSeverity;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RulingQueueTest {
  @Test
  void whatWaitsIsRuledOnBySeverityAndAFailureStopsNoLaterStart() {
    CompletableFuture<Boolean> busy = new CompletableFuture<>();
    CompletableFuture<Boolean> free = new CompletableFuture<>();
    List<String> order = new CopyOnWriteArrayList<>();
    RulingQueue<String, String> queue =
        new RulingQueue<>((_, starts) -> {
          if (busy.complete(true) && free.join()) {
            throw new IllegalStateException("away");
          }
          order.addAll(starts);
          return starts;
        });
    var first = queue.add("a", AlertSeverity.LOW, "first");
    busy.join();
    var low =
        IntStream.range(0, 250)
            .mapToObj(i -> queue.add("a", AlertSeverity.LOW, "low" + i))
            .toList();
    var critical = queue.add("a", AlertSeverity.CRITICAL, "critical");
    assertThat(queue.add("b", AlertSeverity.INFO, "elsewhere").join()).isEqualTo("elsewhere");
    free.complete(true);
    assertThat(low.getLast().join()).isEqualTo("low249");
    assertThat(critical).isCompletedWithValue("critical");
    assertThat(first).isCompletedExceptionally();
    assertThat(order).hasSize(252).startsWith("elsewhere", "critical", "low0", "low1");
  }
}
