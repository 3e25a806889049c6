package dev.tasuki.starter.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecentAlertsTest {
  private static AlertEntry.Case named(String name) {
    return new AlertEntry.Case("main", name, "low", "unmatched", "", "", "");
  }

  @Test
  void startersAddUpTheirBoundedListsAndPassADamagedOneBy(@TempDir Path folder) throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("alerts")).resolve("torn.json"), "[{}]");
    try (RecentAlerts earlier =
        new RecentAlerts(Optional.of(new PayloadFolder(folder)), Clock.systemUTC())) {
      IntStream.range(0, 2_500).forEach(i -> earlier.add(named("a" + i), 1, Text.literal("old")));
    }
    try (RecentAlerts later =
        new RecentAlerts(
            Optional.of(new PayloadFolder(folder)),
            Clock.offset(Clock.systemUTC(), Duration.ofDays(1)))) {
      later.add(named("a2400"), 2, Text.literal("new"));
      assertThat(later.list())
          .hasSize(RecentAlerts.MOST)
          .first()
          .extracting("count", "messageText")
          .containsExactly(3L, Text.literal("new"));
    }
  }

  @Test
  void alertsWithoutAMessageSurviveARestartAndAnUpgrade(@TempDir Path folder) throws IOException {
    Clock clock = Clock.fixed(Instant.parse("2026-01-05T09:00:00Z"), ZoneOffset.UTC);
    Files.writeString(
        Files.createDirectory(folder.resolve("alerts")).resolve("of-0-4-0.json"),
        """
        [{"what":{"integration":"main","alert":"a","severity":"low","outcome":"unmatched","runbook":"","target":"","run":""},
          "count":2,"first":"2026-01-05T08:00:00Z","last":"2026-01-05T08:00:00Z","message":""}]\
        """);
    try (RecentAlerts earlier = new RecentAlerts(Optional.of(new PayloadFolder(folder)), clock)) {
      earlier.add(named("a"), 1, Text.EMPTY);
      earlier.resolved("a");
    }

    try (RecentAlerts later = new RecentAlerts(Optional.of(new PayloadFolder(folder)), clock)) {
      assertThat(later.list()).extracting(AlertEntry::count).containsExactly(3L);
      assertThat(later.resolved()).hasSize(1);
    }
  }
}
