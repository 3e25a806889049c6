package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import java.util.Locale;
import org.junit.jupiter.api.Test;

@WithSandbox
final class ReplacedNodeIT {
  @Test
  void anApprovalOfANodeDoesNotCoverAnotherOneOfTheSameName(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    var _ = recovery.awaitApprovalRequest(run);
    ObjectNode approved = sandbox.kubernetes().node(recovery.node()).orElseThrow().deepCopy();
    String uid = approved.at("/metadata/uid").asText();
    sandbox.kubernetes().removeNode(recovery.node());
    sandbox.kubernetes().addNode(approved);

    recovery.approve(run);

    RunView again =
        recovery.await(
            run,
            "asks again",
            view -> view.open().approvals().stream().anyMatch(asked -> asked.revision() == 2));
    assertThat(again.changes()).isEmpty();
    assertThat(again.open().approvals().getFirst().differenceTexts().getFirst().in(Locale.JAPANESE))
        .contains("nodeUid: 承認時は \"" + uid + "\"");
    recovery.abort(run);
    var _ = recovery.awaitEnd(run);
    recovery.assertUntouched();
  }
}
