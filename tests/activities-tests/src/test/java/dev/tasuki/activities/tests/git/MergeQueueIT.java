package dev.tasuki.activities.tests.git;

import static dev.tasuki.activities.tests.git.GitFixture.API;
import static dev.tasuki.activities.tests.git.GitFixture.BRANCH;
import static dev.tasuki.activities.tests.git.GitFixture.FIXED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.BranchRule;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pull request enters the queue once, and never stays there without a step that waits for it. */
@ParameterizedClass
@ValueSource(strings = {"github", "gitlab"})
final class MergeQueueIT {
  @AutoClose private static final GitHosts HOSTS = new GitHosts();

  private static final String ENQUEUE = "enqueue pull-requests";

  @AutoClose private final GitFixture on;
  private final HostedProject project;
  private final GitStep<GitContracts.Branches, MergePullRequest.Output> merge;

  MergeQueueIT(String kind) {
    on = HOSTS.on(kind);
    project = on.hosted();
    project.require(BranchRule.MERGE_QUEUE);
    merge = on.approvedMerge();
    on.awaitState("ready");
  }

  @Test
  void theStepWaitsUntilTheQueueHasMerged() {
    assertThat(merge.approve().getFirst()).contains("to the merge queue of main");
    merge.whileWaiting(
        () -> assertThat(on.awaitState("waiting")).contains("the merge queue"),
        () -> on.team.commit("main", "Write a note", Map.of("README", "Note\n")),
        project::runQueue);

    assertThat(merge.act().output())
        .isEqualTo(new MergePullRequest.Output(true, on.team.tip("main")));
    assertThat(on.team.file("main", API)).isEqualTo(FIXED);
    assertThat(on.changesSent()).containsExactly("create branches", "open pull-requests", ENQUEUE);
  }

  @ParameterizedTest
  @CsvSource({"BEFORE_EFFECT, false", "AFTER_EFFECT, false", "AFTER_EFFECT, true"})
  void afterALostRequestItFindsOutWhatHappened(Moment moment, boolean mergedMeanwhile) {
    loseTheRequest(moment);
    if (mergedMeanwhile) {
      project.runQueue();
    }
    merge.whileWaiting(project::runQueue);

    assertThat(merge.act().changed()).isTrue();
    assertThat(on.team.pullRequests()).containsExactly("merged");
    assertThat(on.changesSent())
        .filteredOn(ENQUEUE::equals)
        .hasSize(moment == Moment.AFTER_EFFECT ? 1 : 2);
  }

  @Test
  void aPushWhileTheRequestIsOnItsWayIsNotEnqueued() {
    on.line.beforeNextChange(
        () -> on.team.commit(BRANCH, "Slip in", Map.of(API, FIXED + "# More\n")));

    merge.assertFails(RunbookError.TARGET_TRANSIENT, "does not match");
    merge.assertFails(RunbookError.APPROVAL_STALE, "head");
    assertThat(isQueued()).isFalse();
  }

  @Test
  void whatWasRemovedIsAddedAgainOnlyByARetry() {
    merge.whileWaiting(() -> project.dequeue(1, "failed_checks"), () -> {}, project::runQueue);

    merge.assertFails(RunbookError.TARGET_INVALID, "removed from the merge queue");
    assertThat(on.changesSent()).containsOnlyOnce(ENQUEUE);
    assertThat(merge.act().changed()).isTrue();
  }

  @Test
  void aRemovalIsNoticedThoughTheWorkerWasAway() {
    merge.whileWaiting(() -> on.line.cut(0, Moment.BEFORE_EFFECT), () -> {});
    assertThatThrownBy(merge::act).isInstanceOf(SystemFailure.class);
    on.line.recover();
    project.dequeue(1, "manual");

    merge.assertFails(RunbookError.TARGET_INVALID, "removed from the merge queue");
    assertThat(on.changesSent()).containsOnlyOnce(ENQUEUE);
  }

  @ParameterizedTest
  @EnumSource(names = {"CANCELLED", "FENCED"})
  void aStepThatIsAbortedOrOutOfTimeLeavesTheQueue(RunbookError end) {
    merge.whileWaiting(() -> {
      assertThat(isQueued()).isTrue();
      throw new RunbookException(end, Text.literal("ended"));
    });

    merge.assertFails(end, "ended");
    assertThat(isQueued()).isFalse();
  }

  @Test
  void itLeavesTheQueueBeforeApproversAreAskedAgain() {
    on.team.commit(BRANCH, "Add a note", Map.of("apps/shop/notes", "Note\n"));
    merge.approve();
    on.awaitState("ready");
    loseTheRequest(Moment.AFTER_EFFECT);
    on.team.commit("main", "Add the note", Map.of("apps/shop/notes", "Note\n"));

    merge.assertFails(RunbookError.TARGET_TRANSIENT, "no longer be what was approved");
    assertThat(isQueued()).isFalse();
    merge.assertFails(RunbookError.APPROVAL_STALE, "difference");
  }

  private void loseTheRequest(Moment moment) {
    on.line.cut(request -> FakeGitServer.change(request).isPresent(), moment);
    assertThatThrownBy(merge::act).isInstanceOf(SystemFailure.class);
    on.line.recover();
    on.restartWorker();
  }

  private boolean isQueued() {
    return project.requests().getFirst().isQueued();
  }
}
