package dev.tasuki.activities.database;

import dev.tasuki.activities.database.WatchedWork.Load;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.database.ReadStatements;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.metrics.Unit;
import dev.tasuki.values.type.DurationText;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges the work of one database. Only a statement that is repeated and costly is a cause. A
 * single report and a cheap scan are mentioned, since healthy databases have them too.
 */
record StatementPressure(String database, WatchedWork work, SessionClients clients) {
  private static final long FEWEST_SCANNED_ROWS = 50_000;
  private static final long FEWEST_ROWS_OF_A_CALL = 10_000;
  private static final double SLOW_SECONDS = 0.5;
  private static final double SLOW_SCAN_SECONDS = 0.1;

  /** Faster scans count if together they keep one connection busy for this share of the time. */
  private static final double BUSY = 0.5;

  ReadStatements.Output judge() {
    Optional<Load> named =
        first(this::isACause)
            .or(() -> first(one -> tableOf(one).isPresent() || one.secondsEach() >= SLOW_SECONDS));
    if (named.isEmpty()) {
      Optional<String> table = scannedTables().findFirst();
      return new ReadStatements.Output(
          database,
          "",
          table.map(StatementPressure::shown).orElse(""),
          "",
          Text.of("statements.calm", database, span()),
          Phrases.sentences(rowsOf(table), work.blindSpot()));
    }
    Load load = named.get();
    Optional<String> scanned = tableOf(load);
    String table = scanned.map(StatementPressure::shown).orElse("");
    String statement = load.shape().shown();
    Text evidence =
        Phrases.sentences(
            Text.of(
                "statements.calls", span(), load.calls(), Unit.SECONDS.shown(load.secondsEach())),
            load.example()
                .map(one -> Text.of("statements.client", clients.nameOf(one.user(), one.address())))
                .orElse(Text.EMPTY),
            rowsOf(scanned),
            work.blindSpot());
    if (!isACause(load)) {
      return new ReadStatements.Output(
          database,
          "",
          table,
          statement,
          Text.of("statements.lead", database, statement),
          evidence);
    }
    return scanned.isPresent()
        ? new ReadStatements.Output(
            database,
            "scans",
            table,
            statement,
            Text.of("statements.scans", database, table, statement),
            evidence)
        : new ReadStatements.Output(
            database,
            "slow",
            "",
            statement,
            Text.of("statements.slow", database, statement),
            evidence);
  }

  private Optional<Load> first(Predicate<Load> wanted) {
    return work.statements().stream().filter(wanted).findFirst();
  }

  private boolean isACause(Load load) {
    boolean costly =
        tableOf(load).isPresent()
            ? load.secondsEach() >= SLOW_SCAN_SECONDS
                || load.seconds() >= BUSY * work.span().toSeconds()
            : load.secondsEach() >= SLOW_SECONDS;
    return costly && load.calls() > 1;
  }

  /** A statement that ran too often for the rows that were scanned has used an index. */
  private Optional<String> tableOf(Load load) {
    return scannedTables()
        .filter(table ->
            rows(table) >= load.calls() * FEWEST_ROWS_OF_A_CALL && load.shape().reads(table))
        .findFirst();
  }

  private Stream<String> scannedTables() {
    return work.scannedRows().keySet().stream()
        .filter(table -> rows(table) >= FEWEST_SCANNED_ROWS)
        .sorted(Comparator.comparingLong(this::rows).reversed());
  }

  private long rows(String table) {
    return work.scannedRows().getOrDefault(table, 0L);
  }

  private Text rowsOf(Optional<String> table) {
    return table
        .map(name -> Text.of("statements.rows", shown(name), rows(name)))
        .orElse(Text.EMPTY);
  }

  private String span() {
    return DurationText.write(work.span());
  }

  private static String shown(String table) {
    return OutsideText.line(table, 64);
  }
}
