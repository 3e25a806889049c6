package dev.tasuki.runs.view.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the step that a run means where it has stored a path. */
final class StepLabels {
  /** One word in lower case, or a path with what it works on. Other words may be a title. */
  private static final Pattern UNTITLED =
      Pattern.compile(
          "[a-z][\\w-]*|(?:/?[a-z][\\w.-]*+/|[a-z]++[A-Z])[\\w./-]*+(?: (?<subject>\\p{ASCII}+))?");

  private static final Pattern IN_AN_ITEM =
      Pattern.compile("(?<loop>.+?)\\.(?<index>\\d{1,6})/(?<step>.+)");

  private StepLabels() {}

  /**
   * The title of the step that a run calls so: by its path, perhaps with what it works on. Absent
   * if these words are a title already, or name no step.
   */
  static Optional<Text> title(RunView view, String label) {
    for (RunChange change : view.changes()) {
      if (change.what().equals(label) || change.path().equals(label)) {
        return ofChange(view, change).or(() -> ofTitled(change, label));
      }
    }
    String path = label.split(" ", 2)[0];
    Optional<StepView> step = find(view, path);
    if (step.isPresent()) {
      return step.filter(it -> label.equals(path) || !StepHeading.isTitled(it))
          .map(it -> translated(language -> StepHeading.text(view, it, language)));
    }
    return ofCleanUp(view, label)
        .or(() -> ofHidden(view, path))
        .or(() -> byAction(view, path))
        .or(() -> ofFoldedItem(view, path));
  }

  /** Of a step of another run, whose title is not known here. Absent if the label is a title. */
  static Optional<Text> ofUnknownStep(String label) {
    Matcher untitled = UNTITLED.matcher(label);
    if (!untitled.matches()) {
      return Optional.empty();
    }
    Text step = translated(Text.of("view.kind.other")::in);
    String subject = untitled.group("subject");
    return Optional.of(subject == null ? step : Text.join(": ", step, subject));
  }

  /** The tree lacks a clean-up that has not begun. */
  private static Optional<Text> ofCleanUp(RunView view, String label) {
    boolean cleansUp =
        view.changes().stream()
            .flatMap(change -> change.cleanUp().stream())
            .anyMatch(last -> last.what().equals(label));
    return cleansUp && UNTITLED.matcher(label).matches()
        ? Optional.of(translated(Text.of("view.kind.cleanup")::in))
        : Optional.empty();
  }

  private static Optional<Text> ofTitled(RunChange change, String label) {
    return Optional.of(change.what()).filter(what -> !what.equals(label)).map(Text::literal);
  }

  /** A call of AWS without a title has its operation in front of its path. */
  private static Optional<Text> ofChange(RunView view, RunChange change) {
    String what = change.what() + " ";
    if (!what.isBlank()
        && !what.startsWith(change.path() + " ")
        && !what.matches("\\S+: " + Pattern.quote(change.path()) + " .*")) {
      return Optional.empty();
    }
    return find(view, change.path())
        .map(StepLabels::translated)
        .or(() ->
            Optional.of(
                translated(language ->
                    StepHeading.untitled("action", change.action(), change.path(), language))));
  }

  /** The tree lacks guards, and an undo that has not begun. They are called after their step. */
  private static Optional<Text> ofHidden(RunView view, String path) {
    if (path.startsWith("/premise")) {
      return Optional.of(translated(Text.of("view.kind.premise")::in));
    }
    for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
      String role = path.substring(end + 1).split("/", 2)[0];
      String key =
          List.of("undo", "guard").contains(role) ? "view.part." + role : "view.part.other";
      Optional<StepView> around = find(view, path.substring(0, end));
      if (around.isPresent()) {
        return Optional.of(
            translated(
                language -> Text.of(key, StepHeading.text(around.get(), language)).in(language)));
      }
    }
    return Optional.empty();
  }

  /** A folded view lacks most items. Their titles may differ, so none is borrowed from another. */
  private static Optional<Text> ofFoldedItem(RunView view, String path) {
    Matcher parts = IN_AN_ITEM.matcher(path);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int number = Integer.parseInt(parts.group("index")) + 1;
    return find(view, parts.group("loop"))
        .map(loop -> Text.of("view.part.item", parts.group("step"), number, translated(loop)))
        .map(text -> translated(text::in));
  }

  /** The tree of an older run lacks the runbook's own {@code finally}, which may be held. */
  private static Optional<Text> byAction(RunView view, String path) {
    return view.open().held().stream()
        .filter(held -> held.path().equals(path) && !held.action().isEmpty())
        .findFirst()
        .map(held ->
            translated(language -> StepHeading.untitled("action", held.action(), path, language)));
  }

  private static Optional<StepView> find(RunView view, String path) {
    return view.steps().stream().filter(step -> step.path().equals(path)).findFirst();
  }

  private static Text translated(StepView step) {
    return translated(language -> StepHeading.text(step, language));
  }

  private static Text translated(Function<Locale, String> words) {
    return Text.translated(words.apply(Locale.ENGLISH), words.apply(Locale.JAPANESE));
  }
}
