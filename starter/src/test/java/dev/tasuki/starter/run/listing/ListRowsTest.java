package dev.tasuki.starter.run.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ListRowsTest {
  private final Queue<Integer> asked = new ConcurrentLinkedQueue<>();

  private List<String> rows(int count) {
    return ListRows.of(
        IntStream.range(0, count).boxed().toList(),
        ListRowsTest::memos,
        item -> {
          asked.add(item);
          return "worker " + item;
        });
  }

  private static Map<Integer, String> memos(List<Integer> items) {
    return items.stream()
        .filter(item -> item != 1 && item != 99)
        .collect(Collectors.toMap(item -> item, item -> "memo " + item));
  }

  @Test
  void aLongPageAsksWorkersOnlyForWhatMemosLack() {
    assertThat(rows(100))
        .hasSize(100)
        .startsWith("memo 0", "worker 1", "memo 2")
        .endsWith("worker 99");
    assertThat(asked).containsExactlyInAnyOrder(1, 99);
  }

  @Test
  void aShortPageReliesOnNoMemo() {
    assertThat(rows(10)).hasSize(10).allMatch(row -> row.startsWith("worker"));
  }
}
