package dev.tasuki.starter.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.chain.JournalRow;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HistoryPageTest {
  @ParameterizedTest
  @CsvSource({
    "locks take none/orders: stuck, locks take orders: stuck",
    "locks take prod-a/none/x: stuck, locks take prod-a/none/x: stuck",
    "skip: none/orders is free, skip: none/orders is free"
  })
  void theLockOfARunWithoutATargetIsShownByItsName(String stored, String shown) {
    JournalRow row = new JournalRow(1, 1, Instant.EPOCH, "command", "aiko", "", "", "", "", stored);

    assertThat(HistoryPage.said(row)).isEqualTo(shown);
  }
}
