package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A step as responders are told of it.
 *
 * @param depth among the steps that are shown
 * @param text its title; else what its action does, or what it reports
 */
public record StepHeading(StepView step, int depth, String text) {
  /** Groups are left out, since most of them are made by the language and not by an author. */
  private static final Set<String> KINDS_WITH_IDS =
      Set.of("ask", "assert", "foreach", "run", "wait");

  private static final Pattern GENERATED_ID =
      Pattern.compile("(?:action|ask|assert|foreach|run|wait)-\\d+|");

  private static final Pattern UNNAMED_UNDO = Pattern.compile("(.+)/undo/action-\\d+");

  /** A step without a title has its path there, and after it what it works on. */
  public static boolean isTitled(StepView step) {
    return !step.title().isEmpty() && !(step.title() + " ").startsWith(step.path() + " ");
  }

  /** What a step of a run is called; its path if the run knows nothing else of it. */
  public static String named(RunView view, String path, Locale language) {
    return StepTitles.of(view).name(path).in(language);
  }

  /** The same as {@link #text(StepView, Locale)}, with an unnamed undo called after its change. */
  public static String text(RunView view, StepView step, Locale language) {
    return undoneBy(view, step)
        .map(change -> Text.of("asked.cleanup.undo", text(change, language)).in(language))
        .orElseGet(() -> text(step, language));
  }

  /** The change that a script without a title or an id undoes. All such scripts read alike. */
  static Optional<StepView> undoneBy(RunView view, StepView step) {
    Matcher undo = UNNAMED_UNDO.matcher(step.path());
    if (isTitled(step) || !step.action().startsWith("script.") || !undo.matches()) {
      return Optional.empty();
    }
    return view.steps().stream().filter(it -> it.path().equals(undo.group(1))).findFirst();
  }

  /** What one step is called, whether {@link ShownSteps} shows it or not. */
  public static String text(StepView step, Locale language) {
    if (isTitled(step)) {
      return TerminalText.line(step.title());
    }
    if (step.kind().equals("item") && step.path().matches(".*\\.\\d+")) {
      String name = step.title().substring(Math.min(step.path().length(), step.title().length()));
      int index = Integer.parseInt(step.path().substring(step.path().lastIndexOf('.') + 1));
      return name.isBlank()
          ? Text.of("view.form.item", index + 1).in(language)
          : TerminalText.line(name);
    }
    String subject =
        TerminalText.line(
                step.title().substring(Math.min(step.path().length(), step.title().length())))
            .strip();
    return untitled(step.kind(), step.action(), step.path(), language)
        + (subject.isEmpty() ? "" : ": " + subject);
  }

  /** Whether a title has this name as a whole word. */
  public static boolean mentions(String title, String name) {
    return title.contains(name)
        && Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])")
            .matcher(title)
            .find();
  }

  /** What a step does, and the id that its author gave it, unless those words have it already. */
  public static String untitled(String kind, String action, String path, Locale language) {
    String id = path.substring(path.lastIndexOf('/') + 1);
    boolean named =
        (!action.isEmpty() || KINDS_WITH_IDS.contains(kind))
            && !GENERATED_ID.matcher(id).matches()
            && !mentions(untitled(kind, action, Locale.ENGLISH).toLowerCase(Locale.ROOT), id);
    return untitled(kind, action, language) + (named ? " (" + TerminalText.line(id) + ")" : "");
  }

  /** What a step is called by its action, or by its kind if {@code action} is empty. */
  public static String untitled(String kind, String action, Locale language) {
    if (action.isEmpty()) {
      return Text.of(Text.exists("view.kind." + kind) ? "view.kind." + kind : "view.kind.other")
          .in(language);
    }
    return Text.exists("view.action." + action)
        ? Text.of("view.action." + action).in(language)
        : Text.of("view.kind.action", TerminalText.line(action)).in(language);
  }
}
