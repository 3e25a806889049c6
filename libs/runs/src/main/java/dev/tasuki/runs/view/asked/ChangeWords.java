package dev.tasuki.runs.view.asked;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.runs.view.parts.CoveredStep;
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
    return Text.of("view.risk." + risk.word()).in(language);
  }

  public static boolean canBeUndone(Text undo) {
    return !undo.isUnkeyed()
        && !undo.equals(Text.of("value.none"))
        && undo.argumentOf("undo.none-because", 0).isEmpty()
        && undo.argumentOf("undo.not-needed", 0).isEmpty();
  }

  /** The first releases stored no key, so their words are shown, and nothing is concluded. */
  static boolean isOnlyWords(Text undo) {
    return undo.isUnkeyed() && !undo.isEmpty();
  }

  /** Whether a change can be undone, and why not; without the names of actions. */
  public static String undo(Text undo, Locale language) {
    if (canBeUndone(undo)) {
      return Text.of("asked.undo.possible").in(language);
    }
    if (isOnlyWords(undo)) {
      return Text.of("planned.undo", undo).in(language);
    }
    Optional<Text> needless = undo.argumentOf("undo.not-needed", 0);
    if (needless.isPresent()) {
      return Text.of("asked.undo.needless", needless.get().in(language)).in(language);
    }
    String why = undo.argumentOf("undo.none-because", 0).map(it -> it.in(language)).orElse("");
    return Text.of("asked.undo.none", why).in(language).strip();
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
    if (approvals.isEmpty()) {
      return Text.of("asked.approvers.nobody").in(language);
    }
    Map<String, Integer> numbers = new TreeMap<>();
    approvals.forEach(groups -> numbers.merge(anyOf(groups, language), 1, Integer::sum));
    return numbers.entrySet().stream()
        .map(it -> Text.of("asked.approvers.of", it.getValue(), it.getKey()).in(language))
        .collect(Collectors.joining(Text.of("asked.comma").in(language)));
  }

  static String anyOf(List<String> groups, Locale language) {
    return groups.stream()
        .reduce((one, other) -> Text.of("asked.or", one, other).in(language))
        .orElse("");
  }

  static String dryRun(CoveredStep step, Locale language) {
    return PreviewFacts.of(step.action(), step.input()).isPresent()
        ? Text.of("asked.preview.as-dry-run").in(language)
        : Text.of("asked.dry-run." + step.fidelity().word()).in(language);
  }
}
