package dev.tasuki.activities.tests.git;

import static dev.tasuki.activities.tests.git.GitFixture.API;
import static dev.tasuki.activities.tests.git.GitFixture.BAD;
import static dev.tasuki.activities.tests.git.GitFixture.BRANCH;
import static dev.tasuki.activities.tests.git.GitFixture.FIXED;
import static dev.tasuki.activities.tests.git.GitFixture.LATER;
import static dev.tasuki.activities.tests.git.GitFixture.UNDECLARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The Git actions do the same on the fake GitHub, the fake GitLab and, in the long suite, Gitea.
 */
@Tag(LongSuite.GIT)
final class GitActionsIT {
  @AutoClose private static final GitHosts HOSTS = new GitHosts();

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @MethodSource("servers")
  private @interface OnEachServer {}

  static Stream<GitFixture> servers() {
    return (LongSuite.isRunning() ? GitHosts.ALL : GitHosts.FAKES).stream().map(HOSTS::on);
  }

  @OnEachServer
  void aRevertKeepsLaterCommitsAndUndeclaredPaths(GitFixture on) {
    assertThat(on.revert().act().output().subject()).isEqualTo("Revert \"Release 1.8\"");
    String url = on.open().act().output().url();
    var merge = on.merge();
    assertThat(merge.approve())
        .hasSize(2)
        .satisfies(lines -> assertThat(lines.getFirst()).contains(url))
        .endsWith(
            API
                + ":11 (Deployment/api): image: registry.example/api:1.8 → image: registry.example/api:1.7");
    assertThat(on.team.file("main", API)).isEqualTo(LATER);

    assertThat(merge.finish().output())
        .isEqualTo(new MergePullRequest.Output(true, on.team.tip("main")));
    assertThat(on.team.file("main", API)).isEqualTo(FIXED);
    assertThat(on.team.file("main", UNDECLARED)).isEqualTo(BAD);
    assertThat(on.awaitState("merged")).contains(url);
  }

  @OnEachServer
  void anApprovalShowsTheImageAndHidesVariablesAndTheFilesOfGenerators(GitFixture on) {
    on.team.commit("main", "Add payments", withVariables(1));
    on.revert(on.team.commit("main", "Tune payments", withVariables(2)), "run-1").act();
    on.open().act();

    assertThat(String.join("\n", on.merge().approve()))
        .contains(
            "image: acme/auth:2 → image: acme/auth:1",
            "(Pod/auth PAYMENTS): value: *** → value: ***",
            "settings:1: mail=*** → mail=***",
            "prod.env:1: mail=*** → mail=***",
            "in/login:1: *** → ***")
        .doesNotContain("hunter");
  }

  private static Map<String, String> withVariables(int release) {
    return Map.of(
        "apps/shop/auth.yaml",
        """
        kind: Pod
        metadata: { name: auth }
        spec:
          containers:
            - name: auth
              image: acme/auth:%d
              env:
                - name: PAYMENTS
                  value: hunter%d
        """
            .formatted(release, release),
        "apps/shop/kustomization.yaml",
        "secretGenerator: [{ name: a, envs: [settings], files: [a=./in/login] }]",
        "apps/shop/settings",
        "mail=hunter" + release,
        "apps/shop/prod.env",
        "mail=hunter" + release,
        "apps/shop/in/login",
        "hunter" + release);
  }

  @OnEachServer
  void aPreviewSendsNoChange(GitFixture on) {
    on.revert().approve();
    on.open().approve();
    assertThat(on.changesSent()).isEmpty();

    on.approvedMerge();
    Stream.of(on.closeRequest(), on.deleteBranch()).forEach(GitStep::approve);
    assertThat(on.changesSent()).containsExactly("create branches", "open pull-requests");

    Stream.of(on.closeRequest(), on.deleteBranch()).forEach(GitStep::act);
    assertThat(on.changesSent()).endsWith("close pull-requests", "delete branches");
  }

  @OnEachServer
  void nothingIsMergedIntoTheBranchOfTheRunbooksWhateverWasApproved(GitFixture on) {
    var merge = on.approvedMerge();
    on.followBase();
    merge.assertFails(RunbookError.TARGET_DENIED, "never merges into it");
    assertThat(on.changesSent()).containsExactly("create branches", "open pull-requests");
    assertThat(on.team.file("main", API)).isEqualTo(LATER);
  }

  @OnEachServer
  void aBaseBranchMayHaveASlash(GitFixture on) {
    on.base = "env/prod";
    on.team.commit(on.base, "Branch off", Map.of("README", "Production\n"));

    assertThat(on.approvedMerge().finish().output().commit()).isEqualTo(on.team.tip(on.base));
    assertThat(on.team.file(on.base, API)).isEqualTo(FIXED);
    assertThat(on.team.file("main", API)).isEqualTo(LATER);
  }

  @OnEachServer
  void aValueIsSetInPlaceIfItIsStillTheOldOne(GitFixture on) {
    on.setReplicas(API, "2", "5").assertFails(RunbookError.TARGET_INVALID, API + ":6 now has 3");
    on.setReplicas(UNDECLARED, "2", "5")
        .assertFails(RunbookError.TARGET_INVALID, UNDECLARED + " is outside the paths");
    assertThat(on.changesSent()).isEmpty();

    on.setReplicas(API, "3", "5").act();
    assertThat(on.team.file(BRANCH, API)).isEqualTo(LATER.replace("replicas: 3", "replicas: 5"));
  }

  @OnEachServer
  void aConflictNamesFileAndLine(GitFixture on) {
    on.team.commit("main", "Release 1.9", Map.of(API, LATER.replace(":1.8", ":1.9")));

    on.revert().assertFails(RunbookError.TARGET_INVALID, API + ":11");
    assertThat(on.changesSent()).isEmpty();
  }

  @OnEachServer
  void soDoesAConflictThatComesAfterTheApproval(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit("main", "Release 1.9", Map.of(API, LATER.replace(":1.8", ":1.9")));

    assertThat(on.awaitState("stuck")).contains(API + ":11");
    merge.assertFails(RunbookError.TARGET_INVALID, API + ":11");
    assertNoMergeWasSent(on);
  }

  @OnEachServer
  void aCommitOutsideTheDeclaredPathsIsNotRevertedNorCalledFixed(GitFixture on) {
    String outside = on.team.commit("main", "Scale the back office", Map.of(UNDECLARED, LATER));

    on.revert(outside, "run-1")
        .assertFails(RunbookError.TARGET_INVALID, UNDECLARED + " is outside the paths");
    assertThat(on.changesSent()).isEmpty();
  }

  @OnEachServer
  void anUndeclaredPathThatSomebodyPushesCannotEvenBeApproved(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit(
        BRANCH, "While we are at it", Map.of(".github/workflows/deploy.yml", "on: push\n"));

    assertThat(on.awaitState("stuck"))
        .contains(".github/workflows/deploy.yml is outside the paths");
    merge.assertFails(RunbookError.TARGET_INVALID, "outside the paths");
    assertThatThrownBy(merge::approve).hasMessageContaining("outside the paths");
    assertNoMergeWasSent(on);
  }

  @OnEachServer
  void aPushVoidsTheApprovalAndTheNextRequestShowsIt(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit(
        BRANCH, "More replicas", Map.of(API, FIXED.replace("replicas: 3", "replicas: 30")));

    assertStale(merge, "head", "difference");
    assertNoMergeWasSent(on);

    assertThat(merge.approve()).anyMatch(line -> line.contains("replicas: 30"));
    merge.finish();
    assertThat(on.team.file("main", API)).contains("replicas: 30", ":1.7");
  }

  @OnEachServer
  void aNewHeadVoidsItThoughTheDifferenceIsTheSame(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit(BRANCH, "There", Map.of(API, LATER));
    on.team.commit(BRANCH, "And back", Map.of(API, FIXED));

    assertStale(merge, "head");
    assertNoMergeWasSent(on);
  }

  @OnEachServer
  void anotherDifferenceVoidsItThoughTheHeadIsTheSame(GitFixture on) {
    String both =
        on.team.commit(
            "main",
            "Change two lines",
            Map.of(API, LATER.replace("apps/v1", "apps/v2").replace(":1.8", ":1.9")));
    var commit = on.revert(both, "run-1");
    commit.approve();
    on.team.commit("main", "Take one back", Map.of(API, LATER.replace(":1.8", ":1.9")));
    assertStale(commit, "difference");

    on.team.commit(
        "main",
        "Change it again",
        Map.of(API, LATER.replace("apps/v1", "apps/v2").replace(":1.8", ":1.9")));
    commit.act();
    on.open().act();
    var merge = on.merge();
    merge.approve();
    on.team.commit("main", "Take it back again", Map.of(API, LATER.replace(":1.8", ":1.9")));
    assertStale(merge, "difference");
    assertNoMergeWasSent(on);
  }

  @OnEachServer
  void anotherRepositoryUnderTheSameNameVoidsIt(GitFixture on) {
    try (GitFixture other = HOSTS.on(on.team.kind())) {
      // Two repositories that are made in one second would otherwise have the same commits.
      other.team.commit("main", "Describe the shop", Map.of("README.md", "Another shop.\n"));
      for (GitFixture each : List.of(other, on)) {
        each.setReplicas(API, "3", "4").act();
        each.open().act();
      }
      List<GitStep<?, ?>> steps =
          List.of(
              on.merge(),
              on.setReplicas(API, "3", "4"),
              on.open(),
              on.closeRequest(),
              on.deleteBranch());
      steps.forEach(GitStep::approve);
      on.useProject(other.team.project());

      steps.forEach(step -> assertStale(step, "repository"));
      assertThat(on.changesSent()).containsExactly("create branches", "open pull-requests");
    }
  }

  @OnEachServer
  void aHarmlessCommitToTheBaseKeepsTheApproval(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit("main", "Say whose it is", Map.of(API, "# The shop's API.\n" + LATER));

    assertThat(merge.finish().changed()).isTrue();
    assertThat(on.team.file("main", API)).isEqualTo("# The shop's API.\n" + FIXED);
  }

  @OnEachServer
  void aPushWhileTheMergeIsOnItsWayIsNotMerged(GitFixture on) {
    var merge = on.approvedMerge();
    on.line.beforeNextChange(() ->
        on.team.commit(
            BRANCH, "Slip in", Map.of(API, FIXED.replace("replicas: 3", "replicas: 0"))));

    assertThatThrownBy(merge::finish)
        .isInstanceOfSatisfying(
            RunbookException.class,
            failure -> assertThat(failure.error()).isEqualTo(RunbookError.APPROVAL_STALE));
    assertThat(on.changesSent()).contains("merge pull-requests");
    assertThat(on.team.file("main", API)).isEqualTo(LATER);
  }

  @OnEachServer
  void aPullRequestThatNowAimsAtAnotherBranchIsNotMerged(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit("staging", "Branch off", Map.of("README", "Staging\n"));
    on.team.retarget(1, "staging");

    merge.assertFails(RunbookError.TARGET_NOT_FOUND, "no pull request from " + BRANCH + " to main");
    assertNoMergeWasSent(on);
  }

  @OnEachServer
  void aRequiredReviewIsWaitedForThoughTheTokenIsAnAdministrators(GitFixture on) {
    on.team.requireReview();
    var merge = on.approvedMerge();
    assertWaits(on, merge, "reviews");

    on.team.approve(1);
    on.awaitState("ready");
    assertThat(merge.finish().changed()).isTrue();
  }

  @OnEachServer
  void soIsARequiredCheck(GitFixture on) {
    on.team.requireCheck();
    var merge = on.approvedMerge();
    assertWaits(on, merge, "check");

    on.team.passCheck(1);
    assertThat(merge.finish().changed()).isTrue();
  }

  @OnEachServer
  void soIsADraft(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.markAsDraft(1);
    assertWaits(on, merge, "draft");
  }

  @OnEachServer
  void whereOnlyOthersMayMergeItWaitsForThem(GitFixture on) {
    on.team.restrictMerging();
    var merge = on.approvedMerge();
    assertWaits(on, merge, on.team.kind().equals("github") ? "protection" : "a person to merge");

    on.team.merge(1);
    assertThat(merge.act().changed()).isFalse();
  }

  @OnEachServer
  void itMergesByAMethodThatTheRepositoryAllows(GitFixture on) {
    on.team.allowOnlySquash();

    assertThat(on.approvedMerge().finish().output().commit()).isEqualTo(on.team.tip("main"));
    assertThat(on.team.length("main")).isEqualTo(4);
    assertThat(on.team.message("main")).contains("This reverts commit " + on.bad, "Tasuki-Run: ");
  }

  @OnEachServer
  void alsoIfThatIsOnlyARebase(GitFixture on) {
    on.team.allowOnlyRebase();

    assertThat(on.approvedMerge().finish().output().commit()).isEqualTo(on.team.tip("main"));
    assertThat(on.team.length("main")).isEqualTo(4);
  }

  @OnEachServer
  void aMergeByAPersonIsFoundAndIsNoChangeOfTheRun(GitFixture on) {
    on.team.deleteMergedBranches();
    var merge = on.approvedMerge();
    on.team.merge(1);

    assertThat(merge.act())
        .isEqualTo(new Outcome<>(new MergePullRequest.Output(false, on.team.tip("main")), false));
    assertThat(on.closeRequest().act().changed()).isFalse();
    assertThat(on.open().act().output().changed()).isFalse();
    assertThat(on.changesSent()).containsExactly("create branches", "open pull-requests");
  }

  @OnEachServer
  void aPullRequestThatAPersonHasClosedStaysClosed(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.close(1);

    merge.assertFails(RunbookError.TARGET_INVALID, "closed without a merge");
    on.open().act();
    assertThat(on.team.pullRequests()).containsExactly("closed");
  }

  @OnEachServer
  void aFixThatSomebodyHasMadeMeanwhileIsNotMerged(GitFixture on) {
    var merge = on.approvedMerge();
    on.team.commit("main", "Back to 1.7", Map.of(API, FIXED));

    on.awaitState("needless");
    merge.assertFails(RunbookError.TARGET_INVALID, "has this fix already");
    assertNoMergeWasSent(on);
  }

  @OnEachServer
  void thePullRequestOfAnotherBranchIsLeftAlone(GitFixture on) {
    on.team.commit(BRANCH + "0", "Other work", Map.of("README", "Other\n"));
    on.team.open(BRANCH + "0", "Other work");

    on.read().assertFails(RunbookError.TARGET_NOT_FOUND, BRANCH);
    assertThat(on.closeRequest().act().changed()).isFalse();
    on.approvedMerge().finish();
    assertThat(on.team.pullRequests()).containsExactly("open", "merged");
  }

  @OnEachServer
  void aBranchIsNeitherTakenOverNorDeletedWithTheWorkOfOthers(GitFixture on) {
    String own = on.revert().act().output().commit();
    on.revert(on.bad, "run-2").assertFails(RunbookError.TARGET_INVALID, "this run has not created");
    String pushed = on.team.commit(BRANCH, "My own work", Map.of("apps/shop/notes", "Mine\n"));

    assertThat(on.revert().act().output().commit()).isEqualTo(own);
    assertThat(on.deleteBranch().act().changed()).isFalse();
    assertThat(on.team.tip(BRANCH)).isEqualTo(pushed);
  }

  @OnEachServer
  void norIsItDeletedIfSomebodyPushesWhileTheDeletionIsOnItsWay(GitFixture on) {
    on.revert().act();
    on.line.beforeNextChange(
        () -> on.team.commit(BRANCH, "My own work", Map.of("apps/shop/notes", "Mine\n")));

    assertThat(on.deleteBranch().finish().changed()).isFalse();
    assertThat(on.team.file(BRANCH, "apps/shop/notes")).isEqualTo("Mine\n");
  }

  @OnEachServer
  void aWrongTokenIsRefusedAndAppearsInNoMessage(GitFixture on) {
    on.approvedMerge();
    on.useToken("planted-wrong-token");

    for (GitStep<?, ?> step :
        List.of(
            on.revert(), on.open(), on.read(), on.merge(), on.closeRequest(), on.deleteBranch())) {
      Throwable failure = catchThrowable(step::act);
      assertThat(failure)
          .as("%s", step)
          .isInstanceOfSatisfying(
              SystemFailure.class,
              refused ->
                  assertThat(refused.is(RunbookError.TARGET_DENIED))
                      .as(refused.getMessage())
                      .isTrue());
      assertThat(Throwables.getStackTraceAsString(failure)).doesNotContain("planted");
    }
  }

  @OnEachServer
  void theRightTokenTravelsOnlyInItsHeader(GitFixture on) {
    String token = on.team.token();
    var commit = on.revert();

    assertThat(commit.approve().toString() + commit.act() + on.open().act() + on.merge().approve())
        .doesNotContain(token);
    assertThat(on.line.requests())
        .noneMatch(request ->
            (request.rawPath() + request.query() + request.body().text()).contains(token));
  }

  @Test
  void theFactsThatThisClassChangesAreAllThatApprovalsRestOn() {
    assertThat(StandardCatalogue.get().all())
        .filteredOn(contract -> contract.name().startsWith("git.") && contract.risk().changes())
        .extracting(contract -> contract.name() + " " + new TreeSet<>(contract.approvalFacts()))
        .containsExactlyInAnyOrder(
            "git.commit [difference, repository]",
            "git.delete-branch [repository]",
            "git.open-pull-request [repository]",
            "git.close-pull-request [repository]",
            "git.merge [difference, head, repository]");
  }

  private static void assertStale(GitStep<?, ?> step, String... facts) {
    step.assertFails(RunbookError.APPROVAL_STALE, facts);
  }

  private static void assertWaits(GitFixture on, GitStep<?, ?> merge, String what) {
    assertThat(on.awaitState("waiting")).contains("waits for", what);
    merge.assertFails(RunbookError.TARGET_TRANSIENT, what);
    assertNoMergeWasSent(on);
  }

  private static void assertNoMergeWasSent(GitFixture on) {
    assertThat(on.changesSent()).doesNotContain("merge pull-requests");
    assertThat(on.team.pullRequests()).containsExactly("open");
  }

  @OnEachServer
  void aSquashThatTheServerBrokeOffAfterItsPushIsNotMergedAgain(GitFixture on) {
    var merge = on.approvedMerge();
    on.awaitState("ready");
    on.line.cut(request -> FakeGitServer.change(request).isPresent(), Moment.BEFORE_EFFECT);
    assertThatThrownBy(merge::act).isInstanceOf(SystemFailure.class);
    on.line.recover();
    String squash = on.team.commit("main", "Revert 1.8", Map.of(GitFixture.API, GitFixture.FIXED));

    assertThat(merge.act())
        .isEqualTo(new Outcome<>(new MergePullRequest.Output(true, squash), true));
    assertThat(on.team.tip("main")).isEqualTo(squash);
    assertThat(on.team.pullRequests()).containsExactly("closed");
  }
}
