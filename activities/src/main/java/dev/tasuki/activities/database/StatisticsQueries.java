package dev.tasuki.activities.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs the queries of a {@link StatementServer}, whose columns are the same for every engine. */
record StatisticsQueries(Connection connection, Function<String, StatementShape> withoutValues) {
  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  Optional<String> text(String sql, String... arguments) throws SQLException {
    return rows(sql, row -> row.getString(1), arguments).stream().findFirst();
  }

  Optional<StatementShape> shape(String sql, String id) throws SQLException {
    return text(sql, id).map(withoutValues);
  }

  Map<String, Long> counts(String sql) throws SQLException {
    return rows(sql, row -> Map.entry(row.getString(1), row.getLong(2))).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum));
  }

  Map<String, StatementServer.Total> totals(String sql) throws SQLException {
    return rows(
            sql,
            row ->
                Map.entry(
                    row.getString(1), new StatementServer.Total(row.getLong(2), row.getDouble(3))))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  List<StatementServer.Running> running(String sql) throws SQLException {
    return rows(
        sql,
        row ->
            new StatementServer.Running(
                row.getString(1),
                withoutValues.apply(row.getString(2)),
                row.getDouble(3),
                row.getString(4),
                row.getString(5)));
  }

  private <T> List<T> rows(String sql, RowReader<T> reader, String... arguments)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setString(i + 1, arguments[i]);
      }
      List<T> all = new ArrayList<>();
      ResultSet row = statement.executeQuery();
      while (row.next()) {
        all.add(reader.read(row));
      }
      return all;
    }
  }
}
