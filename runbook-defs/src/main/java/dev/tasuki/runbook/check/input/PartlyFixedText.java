package dev.tasuki.runbook.check.input;

import dev.tasuki.runbook.expression.TemplateText;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/** Whether a template can give text that a pattern takes, whatever its expressions give. */
final class PartlyFixedText {
  private final PatternReading pattern;
  private BitSet reached = new BitSet();

  private PartlyFixedText(PatternReading pattern) {
    this.pattern = pattern;
    reached.set(pattern.first());
    freely();
  }

  /** True also where it cannot be told. */
  static boolean canMatch(String pattern, TemplateText template) {
    try {
      PartlyFixedText text = new PartlyFixedText(new PatternReading(pattern));
      for (TemplateText.Part part : template.parts()) {
        switch (part) {
          case TemplateText.Literal literal -> literal.text().codePoints().forEach(text::take);
          case TemplateText.Code _ -> text.takeAnything();
        }
      }
      return text.reached.get(text.pattern.last());
    } catch (PatternReading.Untold e) {
      // What the pattern takes is then known when it runs.
      return true;
    }
  }

  private void take(int character) {
    BitSet next = new BitSet();
    reached.stream()
        .flatMap(state ->
            pattern.from(state).stream()
                .filter(way -> !way.free() && way.takes().test(character))
                .mapToInt(PatternReading.Way::to))
        .forEach(next::set);
    reached = next;
    freely();
  }

  private void freely() {
    spread(true);
  }

  private void takeAnything() {
    spread(false);
  }

  /**
   * Adds all reachable states. If {@code free} is true, follows only transitions that consume no
   * character.
   */
  private void spread(boolean free) {
    Deque<Integer> open = new ArrayDeque<>();
    reached.stream().forEach(open::add);
    while (!open.isEmpty()) {
      for (PatternReading.Way way : pattern.from(open.removeLast())) {
        if ((way.free() || !free) && !reached.get(way.to())) {
          reached.set(way.to());
          open.add(way.to());
        }
      }
    }
  }
}
