package dev.tasuki.runs.view.asked;

import static dev.tasuki.runs.view.asked.CardRow.Place.DETAIL;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One change that an approval covers.
 *
 * @param step for the technical details: its path, action, input and facts
 * @param effects all that its preview has foreseen; if that is nothing, a sentence that says so
 * @param summary the effects that change something, which make sense without the title
 * @param tellingInput what has to stand with the effects, since they do not say what changes
 * @param undo whether it can be undone; empty where its risk says that already
 * @param caveat that it had less of a dry run than other changes of the request; or empty
 */
public record AskedChange(
    CoveredStep step,
    String title,
    List<String> effects,
    List<String> summary,
    Map<String, Object> tellingInput,
    String risk,
    String undo,
    String caveat,
    List<CardRow> details) {
  /** Effects that only name a call, so that its input is what says what it changes. */
  private static final List<String> CALLS = List.of("aws.calls", "ssm.command", "git.diff-partial");

  static AskedChange of(
      CoveredStep step,
      String title,
      boolean sameDryRun,
      Locale language,
      UnaryOperator<String> times) {
    List<Text> foreseen = RightsWarning.otherEffects(HostingWarning.otherEffects(step));
    List<String> effects = foreseen.stream().map(it -> it.in(language, times)).toList();
    List<String> summary =
        foreseen.stream().filter(it -> !isRemark(it)).map(it -> it.in(language, times)).toList();
    String dryRun = ChangeWords.dryRun(step, language);
    CardRows details = new CardRows(language, times);
    details.add(DETAIL, "action", step.action());
    if (step.facts().get(DeclaredAction.IMPLEMENTATION) instanceof String implementation) {
      details.add(DETAIL, "implementation", implementation);
    }
    if (ChangeWords.canBeUndone(step.undoText())) {
      details.add(DETAIL, "undo", step.undoText().in(language));
    }
    if (!sameDryRun) {
      details.add(DETAIL, "dry-run", dryRun);
    }
    return new AskedChange(
        step,
        title,
        effects.isEmpty() ? List.of(Text.of("asked.unforeseen").in(language)) : effects,
        summary.isEmpty()
            ? List.of(Text.of("asked.unforeseen.titled", title).in(language))
            : summary,
        summary.isEmpty()
            ? filled(ScriptCard.otherInputs(step.action(), step.input()))
            : sentByCall(step),
        ChangeWords.risk(step.risk(), language),
        ChangeWords.riskTellsUndo(step.risk(), step.undoText())
            ? ""
            : ChangeWords.undo(step.undoText(), language),
        sameDryRun || step.fidelity() == Fidelity.FULL
            ? ""
            : Text.of("asked.row.dry-run").in(language) + ": " + dryRun,
        details.list());
  }

  /** Without what {@link ApprovalCard#scripts} shows. */
  public SortedMap<String, Object> input() {
    return ScriptCard.otherInputs(step.action(), step.input());
  }

  /** The same change, where it stands for that of so many items. */
  AskedChange forItems(int count, Locale language) {
    if (count == 1) {
      return this;
    }
    List<String> alike = List.of(Text.of("asked.items.alike", count - 1).in(language));
    return new AskedChange(
        step,
        title,
        Stream.concat(effects.stream(), alike.stream()).toList(),
        Stream.concat(summary.stream(), alike.stream()).toList(),
        tellingInput,
        risk,
        undo,
        caveat,
        details);
  }

  /** Without the implementation, which {@link #details} shows. */
  public SortedMap<String, Object> facts() {
    SortedMap<String, Object> facts = new TreeMap<>(step.facts());
    facts.remove(DeclaredAction.IMPLEMENTATION);
    return facts;
  }

  /** Whether it changes something that no undo takes back. */
  boolean isFinal() {
    return step.risk() != Risk.READ
        && !ChangeWords.canBeUndone(step.undoText())
        && !ChangeWords.isOnlyWords(step.undoText())
        && step.undoText().argumentOf("undo.not-needed", 0).isEmpty();
  }

  /** Its risk, and whether it can be undone. */
  public String riskAndUndo() {
    return undo.isEmpty() ? risk : risk + " · " + undo;
  }

  private static boolean isRemark(Text effect) {
    return effect.equals(Text.of("drain.cordon"))
        || effect.argumentOf("drain.leaves", 1).isPresent();
  }

  /** The effect of a call to AWS has named its service, operation and region already. */
  private static Map<String, Object> sentByCall(CoveredStep step) {
    if (hasEffect(step, "aws.calls")
        && step.input().get("params") instanceof Map<?, ?> params
        && !params.isEmpty()) {
      Map<String, Object> named = new TreeMap<>();
      params.forEach((name, value) -> named.put(String.valueOf(name), value));
      return named;
    }
    return CALLS.stream().anyMatch(key -> hasEffect(step, key)) ? filled(step.input()) : Map.of();
  }

  /** Without empty texts, lists and mappings, which the details have. */
  private static Map<String, Object> filled(Map<String, Object> input) {
    Map<String, Object> filled = new TreeMap<>(input);
    filled.values().removeIf(value -> List.of("", List.of(), Map.of()).contains(value));
    return filled;
  }

  private static boolean hasEffect(CoveredStep step, String key) {
    return step.effectTexts().stream().anyMatch(it -> it.argumentOf(key, 0).isPresent());
  }

  /** Higher for a higher risk. */
  public int rank() {
    return List.of(Risk.values()).indexOf(step.risk());
  }
}
