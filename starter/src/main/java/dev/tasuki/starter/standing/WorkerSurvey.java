package dev.tasuki.starter.standing;

import com.google.common.base.Throwables;
import dev.tasuki.catalogue.script.CalledFiles;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.protocol.standing.BindingSurvey;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.standing.SurveyWorkflow;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.failure.ApplicationFailure;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Has a worker find what a standing approval binds, since the starter reaches no cluster or host.
 */
record WorkerSurvey(WorkflowClient client, Signer signer, Clock clock) {
  private static final List<String> OF_A_POD = List.of("namespace", "workload", "pod", "container");

  /** Throws if a script calls a file that no standing approval can bind. */
  static void checkBindable(GatedSteps steps) {
    for (PlacedStep placed : steps.actions()) {
      Step.Action action = GatedSteps.action(placed);
      if (action.with().containsKey(RunScript.UNBOUND)) {
        throw TermsBuilder.wrong(Text.of("standing.waived", action.name()));
      }
      if (ScriptFolder.among(action.with()).filter(folder -> !folder.pinned()).isPresent()) {
        throw TermsBuilder.wrong(Text.of("carried.no-standing"));
      }
      SortedMap<String, Object> known = known(action);
      boolean placeIsKnown =
          placed.gated().isPresent()
              && OF_A_POD.stream()
                  .allMatch(it -> known.containsKey(it) == action.with().containsKey(it));
      List<String> files =
          called(action).stream()
              .flatMap(it ->
                  Stream.concat(
                      it.unbindable().stream(), it.paths().stream().filter(_ -> !placeIsKnown)))
              .toList();
      if (!files.isEmpty()) {
        throw TermsBuilder.wrong(
            Text.of("standing.unpinned", Bounded.line(String.join(", ", files), 300)));
      }
    }
  }

  List<BoundPart> of(GatedSteps steps, StandingTerms terms) {
    List<BindingSurvey.Step> gated =
        steps.actions().stream()
            .filter(it -> it.gated().isPresent() && steps.facts(it).boundByApproval())
            .map(GatedSteps::action)
            .map(WorkerSurvey::asked)
            .distinct()
            .toList();
    BindingSurvey survey =
        new BindingSurvey(
            terms.runbook(),
            steps.target(),
            gated,
            terms.inputs().getOrDefault("host", new ValueBound.Anything()),
            clock.instant());
    WorkflowStub workflow =
        client.newUntypedWorkflowStub(
            SurveyWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(SurveyWorkflow.TYPE + ":" + UUID.randomUUID())
                .setTaskQueue(TaskQueues.DEFAULT)
                .setWorkflowExecutionTimeout(BindingSurvey.PATIENCE)
                .build());
    try {
      workflow.start(new BindingSurvey.Call(signer.sign(survey)));
      return workflow.getResult(BindingSurvey.Found.class).parts();
    } catch (WorkflowException e) {
      throw Throwables.getRootCause(e) instanceof ApplicationFailure failure
          ? new RunbookException(
              RunbookError.PARAMETER_INVALID,
              Text.of("standing.unsurveyed", Bounded.line(failure.getOriginalMessage(), 500)),
              e)
          : new RunbookException(RunbookError.NO_WORKER, Text.of("standing.survey-late"), e);
    }
  }

  private static BindingSurvey.Step asked(Step.Action action) {
    SortedMap<String, Object> known = known(action);
    boolean callsFiles = called(action).filter(it -> !it.paths().isEmpty()).isPresent();
    return new BindingSurvey.Step(
        action.action(),
        known,
        callsFiles && action.with().containsKey("host") && !known.containsKey("host"));
  }

  private static Optional<CalledFiles> called(Step.Action action) {
    return WrittenScript.calledFiles(action.action(), action.with(), _ -> false);
  }

  private static SortedMap<String, Object> known(Step.Action action) {
    return WrittenScript.known(WrittenScript.shown(action.with(), _ -> Optional.empty()));
  }
}
