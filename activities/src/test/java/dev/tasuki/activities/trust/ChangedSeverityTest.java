package dev.tasuki.activities.trust;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static dev.tasuki.activities.trust.Forgery.HANAKO;
import static dev.tasuki.activities.trust.Forgery.STRANGER;
import static dev.tasuki.activities.trust.Forgery.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One approval is enough at SEV2, and two are needed at SEV1. */
class ChangedSeverityTest {
  private final Forgery run = new Forgery();

  private List<String> change(GateProof proof) {
    return run.trust(Forgery.NOW)
        .checkChange(run.call(Optional.of(proof)), run.contract(), run.caller())
        .approvers();
  }

  @Test
  void anApprovalThatIsNoLongerEnoughIsAskedAnew() {
    run.startedAt("SEV2").severity = Optional.of("SEV1");
    assertRefused(RunbookError.APPROVAL_STALE, () -> change(run.approvedBy(HANAKO)))
        .hasMessageContaining("is SEV1 now");
    assertThat(change(run.approvedBy(HANAKO, TARO))).containsExactly("hanako", "taro");
  }

  @Test
  void aLoweredSeverityCountsToo() {
    run.startedAt("SEV1").severity = Optional.of("SEV2");
    assertThat(change(run.approvedBy(HANAKO))).containsExactly("hanako");
  }

  @Test
  void whatIsEnoughAtNoSeverityIsNotBlamedOnTheSeverity() {
    run.startedAt("SEV2").severity = Optional.of("SEV1");
    assertRefused(RunbookError.APPROVAL_STALE, () -> change(run.approvedBy(STRANGER)))
        .hasMessageContaining("jiro is not enough");
  }

  @Test
  void whatWasChangedUnderTheOldApprovalIsTakenBackUnderIt() {
    run.startedAt("SEV2").severity = Optional.of("SEV1");
    GateProof real = run.approvedBy(HANAKO);
    GateProof back =
        new GateProof(
            real.question(), true, run.inclusionProof(true), run.deferred, real.decisions());
    run.action = "kubernetes.uncordon";
    run.step = "act/cordon/undo";
    run.input.remove("grace");
    assertThat(change(back)).containsExactly("hanako");
  }

  @Test
  void withoutItsIncidentARunKeepsTheSeverityOfItsStart() {
    run.startedAt("SEV1");
    assertRefused(RunbookError.APPROVAL_STALE, () -> change(run.approvedBy(HANAKO)))
        .hasMessageContaining("hanako is not enough");
  }
}
