package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that is healthy again, or gone, is not replaced, whatever users say by then. */
@WithSandbox
@Tag(LongSuite.INCIDENTS)
final class HealthyNodeIT {
  @Test
  void aNodeThatIsReadyAgainWhenPeopleApproveIsLeftAlone(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    recovery.awaitApprovalRequest(run);
    sandbox.kubernetes().nodeReady(recovery.node(), true);
    recovery.approve(run);
    RunView end = recovery.awaitEnd(run);
    assertThat(end.state()).isEqualTo(RunState.NO_ACTION);
    assertThat(end.progress().now()).contains(recovery.node() + " is Ready again");
    recovery.assertUntouched();
  }

  @Test
  void aResolvedAlertEndsTheRunOfANodeThatIsReadyAgain(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    recovery.awaitApprovalRequest(run);
    sandbox.kubernetes().nodeReady(recovery.node(), true);
    assertThat(sandbox.sendAlert(recovery.body("resolved")).status()).isEqualTo(202);
    assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.NO_ACTION);
    recovery.assertUntouched();
  }

  @Test
  void anAlertThatStillFiresAfterItsRunEndedOnThePremiseGetsAFurtherRun(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String first = recovery.alert();
    recovery.awaitApprovalRequest(first);
    sandbox.kubernetes().nodeReady(recovery.node(), true);
    recovery.approve(first);
    assertThat(recovery.awaitEnd(first).state()).isEqualTo(RunState.NO_ACTION);

    sandbox.kubernetes().nodeReady(recovery.node(), false);
    // Until Temporal has closed the first run, a repeat of the alert still joins it.
    assertThat(Await.until(Duration.ofMinutes(1), () -> !recovery.alert().equals(first))).isTrue();
    String second = recovery.alert();
    recovery.awaitApprovalRequest(second);

    sandbox.kubernetes().nodeReady(recovery.node(), true);
    assertThat(sandbox.sendAlert(recovery.body("resolved")).status()).isEqualTo(202);
    assertThat(recovery.awaitEnd(second).state()).isEqualTo(RunState.NO_ACTION);
    assertThat(recovery.alert()).as("the next one has to wait").isEqualTo(second);
    recovery.assertUntouched();
  }

  @Test
  void aResolvedAlertOfANodeThatIsStillUnhealthyChangesTheQuestion(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    int before = recovery.awaitApprovalRequest(run).open().approvals().getFirst().revision();
    assertThat(sandbox.sendAlert(recovery.body("resolved")).status()).isEqualTo(202);
    RunView asked =
        recovery.await(
            run,
            "asks again",
            view -> view.open().approvals().stream().anyMatch(q -> q.revision() > before));
    assertThat(Text.inEnglish(asked.open().approvals().getFirst().differenceTexts()))
        .singleElement()
        .asString()
        .startsWith("the alert KubeNodeNotReady is resolved since ");
    recovery.abort(run);
    recovery.assertUntouched();
  }

  @Test
  @OnlyInLongSuite
  void alertsOfANodeThatIsReplacedMeanwhileEndByThemselves(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String first = recovery.alert();
    recovery.awaitApprovalRequest(first);
    Recovery later =
        new Recovery(
            sandbox,
            recovery.node(),
            recovery.instance(),
            recovery.pods(),
            recovery.since().plusSeconds(270));
    TreeMap<String, String> annotations = new TreeMap<>();
    annotations.put("tasuki_patience", "5s");
    annotations.put("tasuki_steady", "5s");
    String unreachable =
        Recovery.runs(
                sandbox.sendAlert(
                    SampleAlert.of(
                        "KubeNodeUnreachable",
                        sandbox.clusterName(),
                        recovery.node(),
                        "firing",
                        recovery.since(),
                        annotations)))
            .getFirst();
    List<String> others = List.of(later.alert(), unreachable);
    for (String other : others) {
      recovery.await(
          other,
          "waits for the lock",
          view -> view.open().locks().stream().anyMatch(l -> !l.held()));
    }
    recovery.approve(first);
    recovery.assertReplacedOnce(recovery.awaitEnd(first));
    for (String other : others) {
      assertThat(recovery.awaitEnd(other).state()).isEqualTo(RunState.NO_ACTION);
    }
  }
}
