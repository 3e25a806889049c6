package dev.tasuki.starter.slack;

import dev.tasuki.protocol.activity.ChoicesRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.run.slack.ChoicesWorkflow;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a worker list names in a cluster, since the starter has no credentials for one. */
record WorkerChoices(WorkflowClient client, Signer signer, Allowances allowances, Clock clock) {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerChoices.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** None where no worker lists them in time. */
  List<String> of(Person person, String runbook, Target cluster, String kind, String typed) {
    allowances.checkView(person, runbook, cluster);
    try {
      WorkflowStub listing =
          client.newUntypedWorkflowStub(
              ChoicesWorkflow.TYPE,
              WorkflowOptions.newBuilder()
                  .setWorkflowId(ChoicesWorkflow.TYPE + ":" + UUID.randomUUID())
                  .setTaskQueue(TaskQueues.DEFAULT)
                  .setWorkflowExecutionTimeout(PATIENCE)
                  .build());
      listing.start(
          new ChoicesRequest.Call(
              signer.sign(new ChoicesRequest(cluster, kind, typed, clock.instant()))));
      return listing
          .getResult(PATIENCE.toSeconds(), TimeUnit.SECONDS, ChoicesRequest.Listed.class)
          .names();
    } catch (WorkflowException | TimeoutException e) {
      LOG.warn(
          "no worker listed the {} of {}: {}",
          kind,
          cluster.name(),
          com.google.common.base.Throwables.getRootCause(e).getMessage());
      return List.of();
    }
  }
}
