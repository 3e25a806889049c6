package dev.tasuki.diagnosis.metrics;

import dev.tasuki.diagnosis.errors.TableFile;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says which series give which signal. Of the rows that have a signal for an object, the first
 * counts.
 */
public record MetricTable(List<MetricRow> rows) {
  private static final int MOST_OWN_ROWS = 40;

  public MetricTable {
    rows = List.copyOf(rows);
  }

  private static final class Shipped {
    static final MetricTable TABLE =
        new MetricTable(
            MetricFile.rows(
                ResourceText.of(MetricTable.class, "signals.yaml"), /* shipped= */ true));
  }

  public static MetricTable shipped() {
    return Shipped.TABLE;
  }

  /**
   * With the rows of a team's file, which come before the shipped ones.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  public MetricTable with(String yaml) {
    List<MetricRow> own = MetricFile.rows(yaml, /* shipped= */ false);
    if (own.stream().anyMatch(row -> row.api() != MetricRow.Api.PROMETHEUS)
        || own.size() + rows.size() > shipped().rows().size() + MOST_OWN_ROWS) {
      throw TableFile.invalid(Text.of("diagnosis.signals-own", MOST_OWN_ROWS));
    }
    return new MetricTable(Stream.concat(own.stream(), rows.stream()).toList());
  }

  public List<MetricRow> rows(MetricRow.Api api) {
    return rows.stream().filter(row -> row.api() == api).toList();
  }
}
