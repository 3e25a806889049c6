package dev.tasuki.protocol.plan;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.values.message.Messages;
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
    Messages messages = Messages.of(ChangeRow.class, language);
    boolean asks = change.gate().isPresent();
    boolean records = !asks && !Bookkeeping.changesSystem(change.action());
    String approval = messages.text(asks ? "asks" : records ? "records" : "unasked");
    return new ChangeRow(
        change.title().isEmpty()
            ? StepHeading.untitled("action", change.action(), language)
            : change.title(),
        change.action(),
        change.risk(),
        riskInWords(change.risk(), language),
        when(change, messages),
        approval,
        change
            .gate()
            .map(ask -> askedAbove ? messages.text("asks.same") : messages.text("asks.this", ask))
            .orElse(approval),
        !asks && !records,
        records ? "" : undo(change, messages));
  }

  /** The lines below its title. */
  public List<String> details() {
    return Stream.of(when, request, undo).filter(line -> !line.isEmpty()).toList();
  }

  /** A newer starter may know a risk that this release does not. */
  static String riskInWords(String word, Locale language) {
    Messages risks = Messages.of(StepHeading.class, language);
    return risks.has("risk." + word) ? risks.text("risk." + word) : word;
  }

  private static String when(Change change, Messages messages) {
    if (change.ruledOut()) {
      return messages.text("never");
    }
    return change.when().isEmpty()
        ? ""
        : messages.text("when", KnownText.allOf(change.when(), messages.language()));
  }

  private static String undo(Change change, Messages messages) {
    if (!change.undoTitles().isEmpty()) {
      return messages.text(
          "undo", String.join(messages.text("undo.separator"), change.undoTitles()));
    }
    Optional<Text> why = change.undoText().argumentOf("undo.none-because", 0);
    if (why.isPresent()) {
      return messages.text("undo.none", why.get().in(messages.language()));
    }
    if (change.undo().isEmpty() || change.undoText().equals(Text.of("value.none"))) {
      return messages.text("undo.unknown");
    }
    // An older starter sends no titles.
    return messages.text("undo", change.undoText().in(messages.language()));
  }
}
