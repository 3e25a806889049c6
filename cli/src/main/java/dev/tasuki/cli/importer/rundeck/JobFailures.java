package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds what happens after a command has failed: its error handler, and {@code keepgoing}. Both act
 * on a script's exit code only, so an unknown outcome or a timeout still holds the run.
 */
final class JobFailures {
  private final Job job;
  private final Draft draft;
  private final CommandSteps drafting;
  private final boolean keepGoing;

  /** For each command after whose failure the job goes on: the condition that it succeeded. */
  private final List<String> succeeded = new ArrayList<>();

  JobFailures(Job job, CommandSteps drafting, boolean keepGoing) {
    this.job = job;
    this.drafting = drafting;
    this.keepGoing = keepGoing;
    draft = job.draft();
  }

  /**
   * The steps of a command and of its error handler.
   *
   * @param wanted the variables that later commands name
   */
  List<DraftStep> steps(JobCommand command, StepScope scope, Set<String> wanted) {
    boolean handled = command.fields().has("errorhandler");
    CommandSteps.Drafted main = drafting.of(command, scope, handled || keepGoing, wanted);
    List<DraftStep> steps = new ArrayList<>(main.steps());
    Optional<String> exitCode = main.status();
    if (handled && !keepGoing && command.isReference() && !main.byHand()) {
      steps
          .getFirst()
          .set("on-failure", "continue")
          .decide(draft.text("rundeck.todo.childHandler"));
      exitCode = Optional.of("(state." + steps.getFirst().id() + " == 'done' ? 0 : 1)");
    }
    if (exitCode.isEmpty()) {
      if (keepGoing) {
        job.notes().decide(draft.text("rundeck.todo.keepgoing"));
      }
      return steps;
    }
    String status = exitCode.get();
    if (!handled) {
      succeeded.add(status + " == 0");
      return steps;
    }
    JobFields fields = command.fields().fields("errorhandler");
    String place = draft.text("rundeck.place.handler", command.place());
    JobCommand handling =
        JobCommand.of(fields, place, command.id() + "Handler", command.dispatched());
    if (handling.isNodeStep() && command.dispatched() && !scope.onHost()) {
      job.notes().block(draft.text("rundeck.gap.handlerNodes", place));
    }
    CommandSteps.Drafted handler =
        drafting.of(handling, scope.afterFailure(status), keepGoing, Set.of());
    handler.steps().forEach(step -> step.set("when", new DraftStep.Condition(status + " != 0")));
    steps.addAll(handler.steps());
    if (!fields.flag("keepgoingOnSuccess") && !keepGoing) {
      steps.add(holdUnless(status + " == 0", draft.text("rundeck.failed.step", command.place())));
    }
    handler.status().ifPresent(own -> succeeded.add(own + ".orValue(0) == 0"));
    return steps;
  }

  /** Marks the start of a loop for {@link #leaveLoop}. */
  int mark() {
    return succeeded.size();
  }

  /** After a loop, the results of its steps are read through its items. */
  void leaveLoop(int mark, String loop) {
    List<String> inside = succeeded.subList(mark, succeeded.size());
    inside.replaceAll(condition ->
        "steps.%s.all(one, one.%s)"
            .formatted(loop, condition.replace("status ==", "status.orValue(0) ==")));
  }

  /**
   * Holds a job that kept going, where Rundeck fails it. The outcome {@code failed} would roll back
   * its actions, which Rundeck never does.
   */
  List<DraftStep> verdict() {
    String all = "!(false in [" + String.join(", ", succeeded) + "])";
    return succeeded.isEmpty()
        ? List.of()
        : List.of(holdUnless(all, draft.text("rundeck.failed.job")));
  }

  static DraftStep holdUnless(String condition, String message) {
    return new DraftStep()
        .set("assert", new DraftStep.Condition(condition))
        .set("message", message)
        .set("on-failure", "hold");
  }
}
