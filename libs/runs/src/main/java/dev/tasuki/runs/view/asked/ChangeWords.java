package dev.tasuki.runs.view.asked;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The words for the risk of a change, for its undo, and for who has to approve it. */
public final class ChangeWords {

  private ChangeWords() {}

  public static String risk(Risk risk, Locale language) {
    return Messages.of(RunView.class, language).text("risk." + risk.word());
  }

  public static boolean canBeUndone(Text undo) {
    return !undo.isEmpty()
        && !undo.equals(Text.of("value.none"))
        && undo.argumentOf("undo.none-because", 0).isEmpty()
        && undo.argumentOf("undo.not-needed", 0).isEmpty();
  }

  /** Whether a change can be undone, and why not; without the names of actions. */
  public static String undo(Text undo, Locale language) {
    Messages messages = Messages.of(ChangeWords.class, language);
    if (canBeUndone(undo)) {
      return messages.text("undo.possible");
    }
    Optional<Text> needless = undo.argumentOf("undo.not-needed", 0);
    if (needless.isPresent()) {
      return messages.text("undo.needless", needless.get().in(language));
    }
    String why = undo.argumentOf("undo.none-because", 0).map(it -> it.in(language)).orElse("");
    return messages.text("undo.none", why).strip();
  }

  /** Whether the name of the risk says all that {@link #undo} would. */
  public static boolean riskTellsUndo(Risk risk, Text undo) {
    return risk == Risk.REVERSIBLE && canBeUndone(undo);
  }

  /**
   * Such as {@code 1 of @leads, 2 of @sre or @dba}.
   *
   * @param approvals for each the groups of which one is enough
   */
  public static String approvers(List<List<String>> approvals, Locale language) {
    Messages messages = Messages.of(ChangeWords.class, language);
    if (approvals.isEmpty()) {
      return messages.text("approvers.nobody");
    }
    Map<String, Integer> numbers = new TreeMap<>();
    approvals.forEach(groups -> numbers.merge(anyOf(groups, messages), 1, Integer::sum));
    return numbers.entrySet().stream()
        .map(it -> messages.text("approvers.of", it.getValue(), it.getKey()))
        .collect(Collectors.joining(messages.text("comma")));
  }

  static String anyOf(List<String> groups, Messages messages) {
    return groups.stream().reduce((one, other) -> messages.text("or", one, other)).orElse("");
  }

  static String dryRun(Fidelity fidelity, Messages messages) {
    return messages.text("dry-run." + fidelity.word());
  }
}
