package dev.tasuki.starter.ring;

import com.google.common.base.Throwables;
import dev.tasuki.protocol.activity.UnitsRequest;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.ring.UnitsWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.failure.ApplicationFailure;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Has a worker read AWS Organizations, since the starter has no credentials for an account. */
public record WorkerUnits(WorkflowClient client, Signer signer, Clock clock)
    implements OrganizationUnits {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @Override
  public List<UnitsRequest.Member> members(Target organization, List<String> units) {
    WorkflowStub listing =
        client.newUntypedWorkflowStub(
            UnitsWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(UnitsWorkflow.TYPE + ":" + UUID.randomUUID())
                .setTaskQueue(TaskQueues.DEFAULT)
                .setWorkflowExecutionTimeout(PATIENCE)
                .build());
    try {
      listing.start(
          new UnitsRequest.Call(
              signer.sign(new UnitsRequest(organization, units, clock.instant()))));
      UnitsRequest.Listed listed =
          listing.getResult(PATIENCE.toSeconds(), TimeUnit.SECONDS, UnitsRequest.Listed.class);
      if (listed.failure().isPresent()) {
        throw new RunbookException(RunbookError.PARAMETER_INVALID, listed.failure().get());
      }
      return listed.members();
    } catch (WorkflowException | TimeoutException e) {
      Text why =
          Throwables.getCausalChain(e).stream()
              .filter(ApplicationFailure.class::isInstance)
              .map(ApplicationFailure.class::cast)
              .map(failure ->
                  Text.of(
                      "units.unread",
                      organization.name(),
                      Bounded.line(failure.getOriginalMessage(), 500)))
              .findFirst()
              .orElse(Text.of("units.no-worker", organization.name()));
      throw new RunbookException(RunbookError.PARAMETER_INVALID, why, e);
    }
  }
}
