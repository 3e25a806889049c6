package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.testing.SampleAlert;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is remembered of alerts, on real parts. */
@WithSandbox
final class RememberedAlertsIT {
  private static final Duration SOON = Duration.ofMinutes(1);
  private static final String NO_NAME = "expected a name";
  private static final String NO_LABEL = "has no label";

  @Test
  void peopleAreToldOnceOfAnAlertThatStartsNothing(Sandbox sandbox) {
    for (int i = 0; i < 3; i++) {
      StarterApi.Answer answer =
          sandbox.sendAlert(
              SampleAlert.nodeNotReady(sandbox.clusterName(), "10.0.1.%d:9100".formatted(i)));
      assertThat(answer.body()).contains("\"notStarted\"", "node-replace", "TSK303");
    }
    assertThat(Await.until(SOON, () -> notices(sandbox, NO_NAME) > 0)).isTrue();
    assertThat(notices(sandbox, NO_NAME)).isEqualTo(1);

    for (String label : List.of("node", "node")) {
      String whole = SampleAlert.nodeNotReady(sandbox.clusterName(), "n1");
      String lacking = whole.replace("\"" + label + "\"", "\"other\"");
      assertThat(sandbox.sendAlert(lacking).body()).contains(NO_LABEL);
    }
    assertThat(Await.until(SOON, () -> notices(sandbox, NO_LABEL) > 0)).isTrue();
    assertThat(notices(sandbox, NO_LABEL)).as("each missing label is told once").isEqualTo(1);
    assertThat(notices(sandbox, NO_NAME)).isEqualTo(1);
  }

  private static long notices(Sandbox sandbox, String reason) {
    return sandbox.slack().fake().messages().stream()
        .map(message -> message.blocks().toString())
        .filter(blocks -> blocks.contains("Nothing was started") && blocks.contains(reason))
        .count();
  }

  @Test
  void anAlertThatFiresForLongerThanTemporalKeepsItsRunStartsNoOther(Sandbox sandbox) {
    Recovery ill = Recovery.ofSomeNode(sandbox);
    Recovery old =
        new Recovery(
            sandbox, ill.node(), ill.instance(), ill.pods(), ill.since().minus(Duration.ofDays(9)));
    String run = old.alert();
    old.abort(run);
    var _ = old.awaitEnd(run);
    assertThat(old.alert()).isEqualTo(run);

    forget(sandbox, run);

    StarterApi.Answer answer = sandbox.sendAlert(old.body("firing"));
    assertThat(answer.body()).contains(run, "joined");
    assertThat(known(sandbox, run)).as("nothing was started").isFalse();
  }

  /** As Temporal does it when the retention of the namespace is over. */
  private static void forget(Sandbox sandbox, String run) {
    try (Frontend temporal = new Frontend(sandbox)) {
      temporal.delete(run);
    }
    assertThat(Await.until(SOON, () -> !known(sandbox, run))).isTrue();
  }

  private static boolean known(Sandbox sandbox, String run) {
    try (Frontend temporal = new Frontend(sandbox)) {
      var _ =
          temporal
              .client()
              .getWorkflowServiceStubs()
              .blockingStub()
              .describeWorkflowExecution(
                  DescribeWorkflowExecutionRequest.newBuilder()
                      .setNamespace(sandbox.namespace())
                      .setExecution(WorkflowExecution.newBuilder().setWorkflowId(run))
                      .build());
      return true;
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
      return false;
    }
  }
}
