package dev.tasuki.e2e;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The expressions of a shipped runbook cope with the lists of a large cluster. */
@OnlyInLongSuite
@Tag(LongSuite.CLUSTER)
final class LargeClusterIT {
  /** Comparing each node with each takes more rounds than an expression has. */
  private static final int NODES = 400;

  @Test
  void aNodeIsReplacedAmongHundreds(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    try (Sandbox sandbox = Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder))) {
      sandbox.startApplications();
      Recovery recovery = Recovery.ofSomeNode(sandbox);
      for (int i = sandbox.kubernetes().nodes().size(); i < NODES; i++) {
        sandbox.kubernetes().addNode(Manifests.node("more-" + i, "ap-northeast-1a", "i-more" + i));
      }
      String run = recovery.alert();
      recovery.awaitApprovalRequest(run);
      recovery.approve(run);
      recovery.assertReplacedOnce(recovery.awaitEnd(run));
    }
  }
}
