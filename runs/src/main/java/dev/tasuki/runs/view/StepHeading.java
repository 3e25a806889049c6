package dev.tasuki.runs.view;

import dev.tasuki.values.message.Messages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/**
 * A step as responders are told of it.
 *
 * @param depth among the steps that are shown
 * @param text its title; else its name, or what kind of step it is
 */
public record StepHeading(StepView step, int depth, String text) {
  /** Without the steps that only an author cares about. */
  public static List<StepHeading> of(List<StepView> steps, Locale language) {
    Messages messages = Messages.of(StepHeading.class, language);
    List<StepHeading> shown = new ArrayList<>();
    Deque<Integer> around = new ArrayDeque<>();
    for (StepView step : StepView.folded(steps)) {
      while (!around.isEmpty() && around.getLast() >= step.depth()) {
        around.removeLast();
      }
      if (isTold(step)) {
        shown.add(new StepHeading(step, around.size(), text(step, messages)));
        around.addLast(step.depth());
      }
    }
    return shown;
  }

  private static boolean isTold(StepView step) {
    boolean idle =
        List.of(StepState.PENDING, StepState.SKIPPED, StepState.NOT_RUN).contains(step.state());
    if (step.kind().equals("wait") && !idle) {
      return true;
    }
    return !step.quiet() && (isTitled(step) || !step.action().isEmpty() || !idle);
  }

  /** A step without a title has its path there, and after it what it works on. */
  private static boolean isTitled(StepView step) {
    return !step.title().isEmpty() && !(step.title() + " ").startsWith(step.path() + " ");
  }

  /** What a step of a run is called; its path if the tree does not have it. */
  public static String named(RunView view, String path, Locale language) {
    return view.steps().stream()
        .filter(step -> step.path().equals(path))
        .findFirst()
        .map(step -> text(step, Messages.of(StepHeading.class, language)))
        .orElse(path);
  }

  static String text(StepView step, Messages messages) {
    if (isTitled(step)) {
      return TerminalText.line(step.title());
    }
    if (step.kind().equals("item") && step.path().matches(".*\\.\\d+")) {
      String name = step.title().substring(Math.min(step.path().length(), step.title().length()));
      int index = Integer.parseInt(step.path().substring(step.path().lastIndexOf('.') + 1));
      return name.isBlank() ? messages.text("form.item", index + 1) : TerminalText.line(name);
    }
    if (step.unnamed() && step.action().isEmpty()) {
      return switch (step.kind()) {
        case "assert", "wait", "finish" -> messages.text("kind." + step.kind());
        default -> messages.text("kind.other");
      };
    }
    String title = step.title().isEmpty() ? step.path() : step.title();
    return TerminalText.line(title.substring(step.path().lastIndexOf('/') + 1));
  }
}
