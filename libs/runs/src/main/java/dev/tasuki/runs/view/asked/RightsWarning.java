package dev.tasuki.runs.view.asked;

import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the request of a one-off run says about the rights of a step. Like a {@link HostingWarning},
 * it travels among the effects of a preview, and a card shows it apart from them.
 */
public enum RightsWarning {
  MISSING("rights.missing"),
  UNCHECKED("rights.unchecked");

  private static final int MOST_REASONS = 6;

  private final String key;

  RightsWarning(String key) {
    this.key = key;
  }

  public Text asEffect(Text reason) {
    return switch (this) {
      case MISSING -> Text.of("rights.missing", reason);
      case UNCHECKED -> Text.of("rights.unchecked", reason);
    };
  }

  /** The effects without these warnings, which mean nothing once the step has run. */
  public static List<Text> otherEffects(List<Text> effects) {
    return effects.stream().filter(effect -> !is(effect)).toList();
  }

  private static boolean is(Text effect) {
    return Stream.of(values()).anyMatch(kind -> effect.argumentOf(kind.key, 0).isPresent());
  }

  /** The reasons of all steps, each once. */
  List<Text> lines(List<CoveredStep> steps) {
    return ShortList.ofTexts(
        steps.stream()
            .flatMap(step -> step.effectTexts().stream())
            .flatMap(effect -> effect.argumentOf(key, 0).stream())
            .distinct()
            .toList(),
        MOST_REASONS);
  }
}
