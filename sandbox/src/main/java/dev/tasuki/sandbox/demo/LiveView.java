package dev.tasuki.sandbox.demo;

import dev.tasuki.configuration.installation.TerminalSize;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.RunView.Question;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Shows a run while it goes: drawn over on a terminal, one line for each change elsewhere. */
final class LiveView {
  private final Screen screen;
  private final RunText text;
  private final Map<String, String> shownSteps = new TreeMap<>();
  private final Map<String, Integer> shownQuestions = new TreeMap<>();
  private final RedrawnText drawing;

  LiveView(Screen screen) {
    this.screen = screen;
    this.drawing =
        new RedrawnText(
            screen.out(), () -> TerminalSize.ofThisProcess().orElse(new TerminalSize(24, 80)));
    this.text = screen.runText();
  }

  /** Shows the run as it is now. */
  void show(RunPage page) {
    if (screen.live()) {
      drawing.draw(
          screen.fitted(text.render(page.view(), page.yours(), Instant.now())), shape(page.view()));
    } else {
      changes(page.view());
    }
  }

  /** A line of the demo itself, which stays. */
  void say(String line) {
    drawing.leave();
    screen.line("");
    screen.line("» " + line);
    screen.line("");
  }

  private static String shape(RunView view) {
    StringBuilder shape = new StringBuilder(view.state().word());
    view.steps().forEach(step -> shape.append(' ').append(step.state().word()));
    view.questions().forEach(question -> shape.append(' ').append(question.revision()));
    return shape.toString();
  }

  private void changes(RunView view) {
    for (StepHeading heading : screen.steps().headings(view)) {
      String line = screen.steps().progress(view, heading);
      if (!line.equals(shownSteps.put(heading.step().path(), line))
          && heading.step().state() != StepState.PENDING) {
        screen.line(line);
      }
    }
    for (Question question : view.questions()) {
      Integer before = shownQuestions.put(question.gate(), question.revision());
      if (before == null || before != question.revision()) {
        screen.line("");
        screen.line(text.question(view, question));
      }
    }
  }
}
