package dev.tasuki.runs.view.asked;

import dev.tasuki.runs.view.RunView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * What every front end shows of one thing that a run waits for, in one language. Nothing is
 * escaped. Front ends lay out all the rows, whichever there are, so a new row needs no change in
 * them.
 */
public sealed interface AskedCard permits ApprovalCard, FormCard, HeldCard {
  /** What is asked, or the title of the step that is held. */
  String headline();

  List<CardRow> rows();

  /** The rows that stand in one place. */
  default List<CardRow> rows(CardRow.Place place) {
    return rows().stream().filter(row -> row.place() == place).toList();
  }

  /**
   * All that a run waits for.
   *
   * @param times rewrites the times in a sentence, which are in UTC, for the reader
   */
  static List<AskedCard> all(RunView run, Locale language, UnaryOperator<String> times) {
    List<AskedCard> cards = new ArrayList<>();
    run.open().approvals().forEach(it -> cards.add(ApprovalCard.of(run, it, language, times)));
    run.open().forms().forEach(it -> cards.add(FormCard.of(it, language, times)));
    run.open().held().forEach(it -> cards.add(HeldCard.of(run, it, language, times)));
    return List.copyOf(cards);
  }
}
