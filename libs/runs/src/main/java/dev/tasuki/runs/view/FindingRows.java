package dev.tasuki.runs.view;

import dev.tasuki.runs.view.run.RunFailure;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A run's finding as labelled rows, for the terminal and the Temporal Web UI. Nothing is escaped.
 */
public final class FindingRows {
  private final Locale language;
  private final List<Row> rows = new ArrayList<>();

  /** One part of a finding, which has at least one line. */
  public record Row(String label, List<String> lines) {}

  private FindingRows(Locale language) {
    this.language = language;
  }

  /** None for a run that has only a message: there is nothing to lay out. */
  public static List<Row> of(RunView view, Locale language) {
    if (view.results().finding().isEmpty() && view.start().origin().isEmpty()) {
      return List.of();
    }
    return FindingCard.of(view, language)
        .map(card -> new FindingRows(language).rows(card, RunFailure.isPast(view)))
        .orElse(List.of());
  }

  private List<Row> rows(FindingCard card, boolean past) {
    add("view.finding.object", List.of(card.object()));
    add(past ? "view.finding.past-harm" : "view.finding.harm", List.of(card.harm()));
    add(card.named() ? "view.finding.cause" : "view.finding.result", List.of(card.cause()));
    add("view.finding.evidence", card.evidence());
    add("view.finding.basis", List.of(card.basis()));
    add("view.finding.route", List.of(String.join(" → ", card.route())));
    add("view.finding.advice", List.of(card.advice(), card.change().map(this::change).orElse("")));
    add("view.finding.others", card.otherCauses());
    add("view.finding.leads", card.leads());
    add("view.finding.unchecked", card.unchecked());
    add("view.finding.remark", List.of(card.remark()));
    add("view.finding.commands", card.commands());
    add("view.finding.recovery", List.of(card.recovery()));
    return List.copyOf(rows);
  }

  private String change(FindingCard.ValueChange change) {
    return value(change.before()) + " → " + value(change.after());
  }

  private String value(String value) {
    return value.isEmpty() ? Text.of("view.finding.unset").in(language) : value;
  }

  private void add(String label, List<String> lines) {
    List<String> said = lines.stream().filter(line -> !line.isEmpty()).toList();
    if (!said.isEmpty()) {
      rows.add(new Row(Text.of(label).in(language), said));
    }
  }
}
