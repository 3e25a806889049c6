package dev.tasuki.activities.tests.git;

import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.sandbox.git.BranchRule;
import java.io.IOException;

/** An approved pull request of a repository that has a merge queue. */
public final class ApprovedQueueMerge implements AutoCloseable {
  private final GitHosts hosts = new GitHosts();
  private final GitFixture on = hosts.on("github");
  private final ActionCall call;

  public ApprovedQueueMerge() {
    on.hosted().require(BranchRule.MERGE_QUEUE);
    call = on.approvedMerge().call();
    on.awaitState("ready");
  }

  public ActionCall call() {
    return call;
  }

  public HandlerList handlers() {
    return on.handlers();
  }

  public boolean isQueued() {
    return on.hosted().requests().getFirst().isQueued();
  }

  @Override
  public void close() throws IOException {
    on.close();
    hosts.close();
  }
}
