package dev.tasuki.starter.readiness;

import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.approval.RightsRequest;
import dev.tasuki.runbook.parameter.ParameterValues.Checked;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.ActivityOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The workflow of a night. Pairs take turns, so that no target gets many calls at once. */
public final class NightlyReadiness implements ReadinessWorkflow {
  private final Steps steps =
      Workflow.newActivityStub(Steps.class, StarterTasks.retried(Duration.ofSeconds(10)).build());
  private ReadinessReport report = new ReadinessReport(Instant.EPOCH, 0, 0, 0, 0, List.of());

  @Override
  public void run(Night night) {
    report = night.report();
    Turn turn = new Turn(report.night(), night.after(), Optional.empty());
    while (Workflow.currentTimeMillis() < night.until().toEpochMilli()) {
      Next next = steps.next(turn);
      if (next.key().isEmpty()) {
        break;
      }
      turn = new Turn(report.night(), next.key(), next.rights().flatMap(NightlyReadiness::rights));
      Checked checked = steps.check(turn);
      report = report.plus(checked.wasRun(), checked.found());
      if (checked.wasRun()) {
        var _ = steps.end(turn);
      }
      if (Workflow.getInfo().isContinueAsNewSuggested()) {
        Workflow.continueAsNew(new Night(night.morning(), night.until(), turn.key(), report));
      }
    }
    Workflow.sleep(Math.max(0, night.morning().toEpochMilli() - Workflow.currentTimeMillis()));
    var _ = steps.tell(report);
  }

  private static Optional<RightsRequest.Lacking> rights(RightsRequest.Sent request) {
    ActivityOptions options =
        StarterTasks.retried(Duration.ofSeconds(20))
            .setScheduleToCloseTimeout(Duration.ofMinutes(2))
            .setTaskQueue(
                request
                    .signed()
                    .body()
                    .target()
                    .pool()
                    .map(TaskQueues::ofPool)
                    .orElse(TaskQueues.DEFAULT))
            .build();
    try {
      return Optional.of(
          Workflow.newUntypedActivityStub(options)
              .execute(RightsRequest.ACTIVITY, RightsRequest.Lacking.class, request));
    } catch (ActivityFailure e) {
      return e.getCause() instanceof ApplicationFailure said
          ? Optional.of(new RightsRequest.Lacking(List.of(said.getOriginalMessage())))
          : Optional.empty();
    }
  }

  @Override
  public ReadinessReport report() {
    return report;
  }
}
