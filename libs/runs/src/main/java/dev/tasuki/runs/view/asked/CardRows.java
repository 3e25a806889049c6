package dev.tasuki.runs.view.asked;

import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Collects the rows of a card. The label of a row is the text {@code row.NAME}. */
final class CardRows {
  private final Locale language;
  private final UnaryOperator<String> times;
  private final List<CardRow> rows = new ArrayList<>();

  CardRows(Locale language, UnaryOperator<String> times) {
    this.language = language;
    this.times = times;
  }

  /** A row without text is left out. */
  void add(CardRow.Place place, String name, List<String> lines) {
    List<String> said = lines.stream().filter(line -> !line.isEmpty()).toList();
    if (!said.isEmpty()) {
      rows.add(new CardRow(name, place, Text.of("asked.row." + name).in(language), said));
    }
  }

  void add(CardRow.Place place, String name, String line) {
    add(place, name, List.of(line));
  }

  void add(CardRow.Place place, String name, Instant at) {
    add(place, name, times.apply(at.truncatedTo(ChronoUnit.SECONDS).toString()));
  }

  List<CardRow> list() {
    return List.copyOf(rows);
  }
}
