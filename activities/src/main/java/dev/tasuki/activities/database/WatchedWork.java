package dev.tasuki.activities.database;

import dev.tasuki.activities.database.StatementServer.Running;
import dev.tasuki.activities.database.StatementServer.Total;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.message.Text;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a database did while it was watched. Its totals alone would blame last night's batch.
 *
 * @param scannedRows by table
 * @param statements the one that took most time comes first
 */
record WatchedWork(
    Duration span, Map<String, Long> scannedRows, List<Load> statements, Text blindSpot) {
  private static final int SAMPLES = 20;
  private static final int MOST_COUNTED = 5;

  /**
   * The executions of one statement. If they were sampled, there were at least so many, and they
   * took at least so long.
   */
  record Load(StatementShape shape, long calls, double seconds, Optional<Running> example) {
    double secondsEach() {
      return seconds / calls;
    }
  }

  static WatchedWork of(StatementServer server, Duration span, Attempt attempt)
      throws SQLException {
    Map<String, Long> rowsBefore = server.scannedRows();
    Map<String, Total> totalsBefore = server.totals();
    Map<String, Running> executions = new LinkedHashMap<>();
    long end = System.nanoTime() + span.toNanos();
    for (int i = 0; i < SAMPLES && System.nanoTime() - end < 0; i++) {
      server.running().forEach(one -> executions.put(one.execution(), one));
      attempt.pause(span.dividedBy(SAMPLES));
    }
    Map<String, Long> rows = new TreeMap<>(server.scannedRows());
    rows.replaceAll((table, now) -> now - rowsBefore.getOrDefault(table, now));
    Map<String, Load> loads = new TreeMap<>();
    for (Running one : executions.values()) {
      loads.merge(
          one.shape().key(),
          new Load(one.shape(), 1, one.seconds(), Optional.of(one)),
          (all, next) ->
              new Load(
                  all.shape(), all.calls() + 1, all.seconds() + next.seconds(), all.example()));
    }
    for (Load counted : counted(server, totalsBefore)) {
      // The server counts only the executions that have ended.
      loads.merge(
          counted.shape().key(),
          counted,
          (sampled, _) ->
              sampled.calls() > counted.calls()
                  ? sampled
                  : new Load(
                      sampled.shape(), counted.calls(), counted.seconds(), sampled.example()));
    }
    return new WatchedWork(
        span,
        rows,
        loads.values().stream()
            .filter(one -> one.shape().isWork())
            .sorted(Comparator.comparingDouble(Load::seconds).reversed())
            .toList(),
        server.blindSpot());
  }

  /** A statement that was not listed before is left to the samples, since its past is unknown. */
  private static List<Load> counted(StatementServer server, Map<String, Total> before)
      throws SQLException {
    Map<String, Total> added = new TreeMap<>(server.totals());
    added.replaceAll((id, now) -> {
      Total then = before.getOrDefault(id, now);
      return new Total(now.calls() - then.calls(), now.seconds() - then.seconds());
    });
    List<Load> loads = new ArrayList<>();
    for (Map.Entry<String, Total> one :
        added.entrySet().stream()
            .filter(total -> total.getValue().calls() > 0)
            .sorted(Comparator.comparingDouble(total -> -total.getValue().seconds()))
            .limit(MOST_COUNTED)
            .toList()) {
      server
          .shape(one.getKey())
          .ifPresent(shape ->
              loads.add(
                  new Load(
                      shape, one.getValue().calls(), one.getValue().seconds(), Optional.empty())));
    }
    return loads;
  }
}
