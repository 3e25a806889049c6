package dev.tasuki.protocol.plan;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.runbook.plan.StepConditions;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One change of a plan, in one language. What does not apply is empty.
 *
 * @param risk as the API names it
 * @param when the conditions without which it is not made
 * @param approval whether somebody is asked before it, in a few words
 * @param request the same, with the text of the approval request
 * @param unasked whether it changes a system without an approval, which readers must not miss
 * @param undo what takes it back, or why nothing does
 */
public record ChangeRow(
    String title,
    String action,
    String risk,
    String riskInWords,
    String when,
    String approval,
    String request,
    boolean unasked,
    String undo) {
  /**
   * The words of a change.
   *
   * @param askedAbove whether the row above has the same approval request
   */
  public static ChangeRow of(Change change, boolean askedAbove, Locale language) {
    boolean asks = change.gate().isPresent();
    boolean records = !asks && !Bookkeeping.changesSystem(change.action());
    String approval =
        Text.of(asks ? "planned.asks" : records ? "planned.records" : "planned.unasked")
            .in(language);
    return new ChangeRow(
        change.title().isEmpty()
            ? StepHeading.untitled("action", change.action(), language)
            : change.title(),
        change.action(),
        change.risk(),
        riskInWords(change.risk(), language),
        when(change, language),
        approval,
        change
            .gate()
            .map(ask ->
                askedAbove
                    ? Text.of("planned.asks.same").in(language)
                    : Text.of("planned.asks.this", ask).in(language))
            .orElse(approval),
        !asks && !records,
        records ? "" : undo(change, language));
  }

  /** The lines below its title. */
  public List<String> details() {
    return Stream.of(when, request, undo).filter(line -> !line.isEmpty()).toList();
  }

  /** A newer starter may know a risk that this release does not. */
  static String riskInWords(String word, Locale language) {
    return Text.exists("view.risk." + word) ? Text.of("view.risk." + word).in(language) : word;
  }

  private static String when(Change change, Locale language) {
    if (change.ruledOut()) {
      return Text.of("planned.never").in(language);
    }
    return change.when().isEmpty()
        ? ""
        : Text.of("planned.when", StepConditions.allOf(change.when(), language)).in(language);
  }

  private static String undo(Change change, Locale language) {
    if (!change.undoTitles().isEmpty()) {
      return Text.of(
              "planned.undo",
              String.join(Text.of("planned.undo.separator").in(language), change.undoTitles()))
          .in(language);
    }
    Optional<Text> why = change.undoText().argumentOf("undo.none-because", 0);
    if (why.isPresent()) {
      return Text.of("planned.undo.none", why.get().in(language)).in(language);
    }
    if (change.undoText().isEmpty() || change.undoText().equals(Text.of("value.none"))) {
      return Text.of("planned.undo.unknown").in(language);
    }
    return Text.of("planned.undo", change.undoText().in(language)).in(language);
  }
}
