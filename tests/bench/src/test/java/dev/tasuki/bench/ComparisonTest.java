package dev.tasuki.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ComparisonTest {
  @AutoClose private static Stage stage;

  @BeforeAll
  static void begin() {
    stage = new Stage();
  }

  @Test
  void eachVariantIsApprovedOnceAndRunsAllTenSteps() {
    for (ComparedWorkflow variant :
        List.of(new ByHand(), new ByRunbook("runbook", BenchRunbooks.chained()))) {
      Segment.Cost cost = new Segment(stage, variant).measure(variant.type() + "-t", 2, 2);
      assertThat(cost.onward()).isPositive();
      assertThat(cost.worker()).isPositive().isLessThan(cost.process());
      assertThat(cost.size().events()).isGreaterThan(BenchRunbooks.STEPS * 6);
    }
  }

  @Test
  void readsThatStandTogetherNeedLessThanHalfOfTheEvents() {
    List<String> rows =
        new Comparison(
                Optional.of(stage),
                List.of(new ByHand(), new ByRunbook("together", BenchRunbooks.compared())))
            .rows(1, 2, 2)
            .lines()
            .toList();
    assertThat(rows).hasSize(2);
    assertThat(events(rows.getLast())).isLessThan(events(rows.getFirst()) / 2);
  }

  private static int events(String row) {
    return Integer.parseInt(row.split("\\|", -1)[7].strip());
  }

  @Test
  void parkedRunsAreMeasured() {
    assertThat(ParkedMemory.table(List.of(new ByHand()), 10)).contains("| hand-written |", " KB |");
  }

  @Test
  void theJournalIsMeasuredWithAllEntriesOfARun(@TempDir Path folder) throws IOException {
    assertThat(JournalCost.table(1, 2, folder, Optional.empty())).contains("| 14.0 |");
    assertThat(JournalCost.waits(1, 2, folder, Optional.empty()))
        .contains("| 1 and 1 at the same time |", "latency");
    assertThat(JournalYear.write(3, folder.resolve("year"), Instant.EPOCH))
        .startsWith("33 entries");
  }

  @Test
  void aLongRunbookAndALongListComeToTheirEnd() {
    assertThat(new Growth("steps", BenchRunbooks::steps, false).table(List.of(20), 1))
        .contains("| 20 |");
    assertThat(
            new Growth("items", count -> BenchRunbooks.items(count, 5), false)
                .table(List.of(20), 1))
        .contains("| 20 |");
    assertThat(new Growth("changes", BenchRunbooks::changes, true).table(List.of(20), 1))
        .contains("| 20 |");
  }
}
