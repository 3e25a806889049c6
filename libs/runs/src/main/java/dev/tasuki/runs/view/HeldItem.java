package dev.tasuki.runs.view;

import dev.tasuki.runs.view.parts.HeldStep;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Names the loop item of a held step, because the number in its path counts from 0. */
public final class HeldItem {
  private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:@-]*");

  private HeldItem() {}

  /** The step's title, followed by its item unless the title names that. */
  public static String heading(RunView run, HeldStep held, Locale language) {
    String title = StepHeading.named(run, held.path(), language);
    return around(run, held)
        .map(item -> StepHeading.text(item, language))
        .filter(item -> !StepHeading.mentions(title, item))
        .map(item -> title + " · " + item)
        .orElse(title);
  }

  /** What a command calls the step: its item's name if that means no other step, else its path. */
  public static String inCommand(RunView run, HeldStep held) {
    return around(run, held)
        .filter(item -> item.title().startsWith(item.path() + " "))
        .map(item -> item.title().substring(item.path().length() + 1))
        .filter(name -> PLAIN_WORD.matcher(name).matches() && meansOneStep(run, name))
        .orElse(held.path());
  }

  /** In a folded view, an item of the same name may be hidden in another loop. */
  private static boolean meansOneStep(RunView run, String name) {
    if (run.leftOut().isPresent() && run.loops().size() > 1) {
      return false;
    }
    return run.steps().stream().noneMatch(it -> it.path().equals(name))
        && run.steps().stream()
                .filter(it -> it.isItem(name))
                .flatMap(item -> run.open().held().stream().filter(it -> isIn(item, it)))
                .count()
            == 1;
  }

  private static Optional<StepView> around(RunView run, HeldStep held) {
    return run.steps().stream()
        .filter(it -> it.kind().equals("item") && isIn(it, held))
        .max(Comparator.comparingInt(StepView::depth));
  }

  private static boolean isIn(StepView item, HeldStep held) {
    return held.path().startsWith(item.path() + "/");
  }
}
