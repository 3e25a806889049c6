package dev.tasuki.activities.tests.git;

import static dev.tasuki.activities.tests.git.GitFixture.API;
import static dev.tasuki.activities.tests.git.GitFixture.BRANCH;
import static dev.tasuki.activities.tests.git.GitFixture.FIXED;
import static dev.tasuki.activities.tests.git.GitFixture.LATER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A branch that must be up to date is updated under the same approval, and under no other. */
final class UpdatedBranchIT {
  @AutoClose private static final GitHosts HOSTS = new GitHosts();

  private static final String NOTES = "apps/shop/notes";

  @ParameterizedTest
  @CsvSource({"github, false", "gitlab, false", "github, true", "gitlab, true", "gitea, true"})
  void theMergeUpdatesTheBranchOnceAndWaitsForItsCheckAgain(String kind, boolean answerIsLost) {
    try (GitFixture on = HOSTS.on(kind)) {
      on.team.requireUpToDate();
      var merge = behindAndReviewed(on);
      assertThat(on.awaitState("ready")).contains("once Tasuki has updated its branch");

      if (answerIsLost) {
        on.line.cut(request -> FakeGitServer.change(request).isPresent(), Moment.AFTER_EFFECT);
        assertThat(merge.failure()).isInstanceOf(SystemFailure.class);
        on.line.recover();
      } else {
        assertThat(merge.failure()).hasMessageContaining("updated from main");
      }
      on.restartWorker();
      finishAfterTheNewCheck(on, merge);
      assertThat(on.changesSent()).containsOnlyOnce("update branches");
      assertThat(on.team.message("main"))
          .containsAnyOf("Tasuki-Run: ", "Merge pull request #1 from");
    }
  }

  @Test
  void giteaHidesTheRuleFromAWriterWhoLearnsItFromTheRefusal() {
    try (GitFixture on = HOSTS.on("gitea")) {
      on.team.requireUpToDate();
      on.useToken(((RepositoryOnGitea) on.team).addWriter("tasuki"));
      // Gitea notes at once only that a new pull request is behind. Otherwise it may still merge
      // it.
      on.revert().act();
      on.team.commit("main", "Write a note", Map.of(NOTES, "Note\n"));
      on.open().act();
      var merge = on.merge();
      merge.approve();
      on.team.approve(1);
      on.team.passCheck(1);
      assertThat(on.merge().approve()).anyMatch(line -> line.startsWith("not known beforehand"));
      on.awaitState("ready");

      assertThat(merge.failure()).hasMessageContaining("updated from main");
      finishAfterTheNewCheck(on, merge);
    }
  }

  @Test
  void aGiteaThatCannotSignLeavesTheMergeToAPerson() {
    try (GitFixture on = HOSTS.on("gitea")) {
      ((RepositoryOnGitea) on.team).requireSignedCommits();
      on.approvedMerge();

      assertThat(on.merge().approve().getFirst())
          .contains("A PERSON HAS TO MERGE", "signed commits");
    }
  }

  @ParameterizedTest
  @CsvSource({"github, false", "github, true", "gitea, true"})
  void anUpdateByAPersonKeepsTheApproval(String kind, boolean rebase) {
    try (GitFixture on = HOSTS.on(kind)) {
      var merge = on.approvedMerge();
      on.team.commit("main", "Write a note", Map.of(NOTES, "Note\n"));
      on.team.updateBranch(1, rebase);
      on.restartWorker();

      assertThat(merge.finish().changed()).isTrue();
      assertThat(on.team.file("main", API)).isEqualTo(FIXED);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpdateDoesNotHideAnotherPushThatLeavesTheSameDifference(boolean rebase) {
    try (GitFixture on = HOSTS.on("github")) {
      var merge = on.approvedMerge();
      on.team.commit(BRANCH, "Slip in", Map.of(API, FIXED + "# Slipped in.\n"));
      on.team.commit(BRANCH, "Take it out", Map.of(API, FIXED));
      on.team.commit("main", "Write a note", Map.of(NOTES, "Note\n"));
      on.team.updateBranch(1, rebase);

      merge.assertFails(RunbookError.APPROVAL_STALE, "head");
      assertThat(on.deleteBranch().act().changed()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpdatedBranchIsStillDeleted(boolean rebase) {
    try (GitFixture on = HOSTS.on("github")) {
      on.approvedMerge();
      for (String note : List.of("One\n", "Two\n")) {
        on.team.commit("main", "Write a note", Map.of(NOTES, note));
        on.team.updateBranch(1, rebase);
      }

      assertThat(on.deleteBranch().act().changed()).isTrue();
      assertThat(on.team.branches()).containsExactly("main");
    }
  }

  @Test
  void aMergeWithChangesOfItsOwnIsNoUpdate() {
    try (GitFixture on = HOSTS.on("github")) {
      var merge = on.approvedMerge();
      on.team.commit("main", "Write a note", Map.of(NOTES, "Note\n"));
      Map<String, String> files = on.hosted().commits().files(on.team.tip(BRANCH));
      files.put(NOTES, "Another note\n");
      on.hosted().pushMerge(1, "saburo", files);

      merge.assertFails(RunbookError.APPROVAL_STALE, "head");
      assertThat(on.deleteBranch().act().changed()).isFalse();
    }
  }

  /** A commit lands on main while the approved pull request is open; review and check follow. */
  private static GitStep<?, ?> behindAndReviewed(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit("main", "Write a note", Map.of(NOTES, "Note\n"));
    assertThat(on.awaitState("waiting")).contains("review");
    on.team.approve(1);
    on.team.passCheck(1);
    return merge;
  }

  private static void finishAfterTheNewCheck(GitFixture on, GitStep<?, ?> merge) {
    assertThat(on.team.file(BRANCH, NOTES)).isEqualTo("Note\n");
    assertThat(on.awaitState("waiting")).contains("check");
    assertThat(merge.failure()).hasMessageContainingAll("waits for", "check");
    assertThat(on.team.file("main", API)).isEqualTo(LATER);

    on.team.passCheck(1);
    assertThat(merge.finish().changed()).isTrue();
    assertThat(on.team.file("main", API)).isEqualTo(FIXED);
  }
}
