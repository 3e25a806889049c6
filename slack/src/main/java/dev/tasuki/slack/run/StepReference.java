package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.util.Optional;

/** One hold or form of one run, as a button carries it. The id of a run can be used again. */
public record StepReference(String run, String firstRunId, String step, int revision) {
  static String text(RunView view, String step, int revision) {
    return Json.write(new StepReference(view.id(), view.firstRunId(), step, revision));
  }

  public Optional<RunView.Held> held(RunView view) {
    return view.held().stream()
        .filter(held -> names(view, held.path(), held.revision()))
        .findFirst();
  }

  public Optional<RunView.Form> form(RunView view) {
    return view.forms().stream()
        .filter(form -> names(view, form.path(), form.revision()))
        .findFirst();
  }

  private boolean names(RunView view, String path, int number) {
    return equals(new StepReference(view.id(), view.firstRunId(), path, number));
  }
}
