package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.values.json.Json;
import java.util.Optional;

/**
 * One hold, form or timed change of one run, as a button carries it. The id of a run can be used
 * again.
 */
public record StepReference(String run, String firstRunId, String step, int revision) {
  static String text(RunView view, String step, int revision) {
    return Json.write(new StepReference(view.id(), view.start().firstRunId(), step, revision));
  }

  public Optional<HeldStep> held(RunView view) {
    return view.open().held().stream()
        .filter(held -> names(view, held.path(), held.revision()))
        .findFirst();
  }

  public Optional<OpenForm> form(RunView view) {
    return view.open().forms().stream()
        .filter(form -> names(view, form.path(), form.revision()))
        .findFirst();
  }

  public Optional<TimedChange> timed(RunView view) {
    return view.open().timed().filter(timed -> names(view, timed.path(), timed.revision()));
  }

  private boolean names(RunView view, String path, int number) {
    return equals(new StepReference(view.id(), view.start().firstRunId(), path, number));
  }
}
