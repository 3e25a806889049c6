package dev.tasuki.runs.view;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Text;
import java.util.Locale;

/**
 * A step as responders are told of it.
 *
 * @param depth among the steps that are shown
 * @param text its title; else what its action does, or what it reports
 */
public record StepHeading(StepView step, int depth, String text) {
  /** A step without a title has its path there, and after it what it works on. */
  public static boolean isTitled(StepView step) {
    return !step.title().isEmpty() && !(step.title() + " ").startsWith(step.path() + " ");
  }

  /** What a step of a run is called; its path if the run knows nothing else of it. */
  public static String named(RunView view, String path, Locale language) {
    return StepTitles.of(view).name(path).in(language);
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

  /**
   * All scripts share two actions, so the id that its author gave a script tells it from the
   * others.
   */
  public static String untitled(String kind, String action, String path, Locale language) {
    String id = path.substring(path.lastIndexOf('/') + 1);
    boolean named = ScriptRules.applyTo(action) && !id.matches("action-\\d+");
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
