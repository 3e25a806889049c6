package dev.tasuki.runs.view.asked;

import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;

/**
 * The warning that a change can interrupt Tasuki itself. It travels among the effects of a preview,
 * which no approval binds, and a card shows it apart from them.
 */
public final class HostingWarning {
  private static final String KEY = "hosting.effect";
  private static final int MOST_REASONS = 3;

  private HostingWarning() {}

  /** The effect for a reason, which says where Tasuki runs. */
  public static Text asEffect(Text reason) {
    return Text.of("hosting.effect", reason);
  }

  public static boolean isIn(CoveredStep step) {
    return reasons(step).findAny().isPresent();
  }

  /** The step's effects without the warning. */
  public static List<Text> otherEffects(CoveredStep step) {
    return step.effectTexts().stream().filter(it -> it.argumentOf(KEY, 0).isEmpty()).toList();
  }

  /** The reasons of all steps, and then what an interruption means; empty without a reason. */
  static List<Text> lines(List<CoveredStep> steps) {
    List<Text> reasons = steps.stream().flatMap(HostingWarning::reasons).distinct().toList();
    return reasons.isEmpty()
        ? reasons
        : Stream.concat(
                ShortList.ofTexts(reasons, MOST_REASONS).stream(),
                Stream.of(Text.of("asked.hosting")))
            .toList();
  }

  private static Stream<Text> reasons(CoveredStep step) {
    return step.effectTexts().stream().flatMap(it -> it.argumentOf(KEY, 0).stream());
  }
}
