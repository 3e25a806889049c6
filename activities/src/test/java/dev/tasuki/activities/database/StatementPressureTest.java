package dev.tasuki.activities.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.database.ReadStatements;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatementPressureTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "slow scans, 10, 2, 9000000, scans, users",
    "many quick scans, 200, 4, 20000000, scans, users",
    "a few quick scans, 5, 0.1, 500000, '', users",
    "one report, 1, 40, 9000000, '', users",
    "lookups by index beside a dump, 9000, 4, 9000000, '', users",
    "slow without a scan, 4, 4, 0, slow, ''",
    "busy and fast, 9000, 20, 0, '', ''"
  })
  void onlyARepeatedAndCostlyStatementIsACause(
      String name, long calls, double seconds, long rows, String cause, String table) {
    WatchedWork.Load load =
        new WatchedWork.Load(
            StatementShape.ofPostgres("select * from users where email = $1"),
            calls,
            seconds,
            Optional.empty());
    WatchedWork work =
        new WatchedWork(Duration.ofSeconds(5), Map.of("users", rows), List.of(load), Text.EMPTY);

    assertThat(new StatementPressure("orders", work, new SessionClients(Map.of())).judge())
        .as(name)
        .extracting(ReadStatements.Output::cause, ReadStatements.Output::table)
        .containsExactly(cause, table);
  }
}
