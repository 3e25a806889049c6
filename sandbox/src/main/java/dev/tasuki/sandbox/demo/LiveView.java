package dev.tasuki.sandbox.demo;

import dev.tasuki.configuration.installation.TerminalSize;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.OpenApproval;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Shows a run while it goes: drawn over on a terminal, one line for each change elsewhere. */
final class LiveView {
  private final Screen screen;
  private final RunText text;
  private final Map<String, String> shownSteps = new TreeMap<>();
  private final Map<String, Integer> shownApprovalRequests = new TreeMap<>();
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
    view.open().approvals().forEach(request -> shape.append(' ').append(request.revision()));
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
    for (OpenApproval request : view.open().approvals()) {
      Integer before = shownApprovalRequests.put(request.gate(), request.revision());
      if (before == null || before != request.revision()) {
        screen.line("");
        screen.line(text.approvalRequest(view, request));
      }
    }
  }
}
