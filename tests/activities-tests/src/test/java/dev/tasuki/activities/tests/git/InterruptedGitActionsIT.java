package dev.tasuki.activities.tests.git;

import static dev.tasuki.activities.tests.git.GitFixture.API;
import static dev.tasuki.activities.tests.git.GitFixture.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.testing.LongSuite;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The line is cut before or after a request, and a new worker repeats the step. That leaves one
 * branch, one pull request and one merge, and the run knows that it has made each of them.
 */
@Tag(LongSuite.GIT)
final class InterruptedGitActionsIT {
  private static final boolean WHOLE = LongSuite.isRunning();

  @AutoClose private static final GitHosts HOSTS = new GitHosts();

  static Stream<Arguments> moments() {
    return (WHOLE ? GitHosts.ALL : GitHosts.FAKES)
        .stream()
            .flatMap(kind -> Stream.of(Moment.values()).map(moment -> Arguments.of(kind, moment)));
  }

  /** Each round cuts every step at its next request, until no step has that many. */
  @ParameterizedTest
  @MethodSource("moments")
  void atEveryRequest(String kind, Moment moment) {
    int rounds = 0;
    boolean cut = true;
    while (cut) {
      int index = rounds++;
      Consumer<CuttingProxy> cutting = line -> line.cut(index, moment);
      cut = fix(kind, cutting);
      cut |= takeBack(kind, cutting);
    }
    assertThat(rounds).isGreaterThan(5);
  }

  @Test
  void theRealGiteaLosesTheAnswerToEveryChange() {
    Consumer<CuttingProxy> cutting =
        line -> line.cut(request -> FakeGitServer.change(request).isPresent(), Moment.AFTER_EFFECT);
    assertThat(fix("gitea", cutting)).isTrue();
  }

  private static boolean fix(String kind, Consumer<CuttingProxy> cutting) {
    try (GitFixture on = HOSTS.on(kind)) {
      on.team.deleteMergedBranches();
      boolean cut = interrupt(on, on.revert(), cutting);
      assertThat(on.team.branches()).containsExactly("main", BRANCH);
      assertThat(on.team.length(BRANCH)).isEqualTo(4);
      cut |= interrupt(on, on.open(), cutting);
      on.awaitState("ready");
      cut |= interrupt(on, on.merge(), cutting);

      assertThat(on.team.pullRequests()).containsExactly("merged");
      assertThat(on.team.file("main", API)).isEqualTo(GitFixture.FIXED);
      // Only GitHub squashes; the others add a merge commit.
      assertThat(on.team.length("main")).isEqualTo(kind.equals("github") ? 4 : 5);
      return cut;
    }
  }

  private static boolean takeBack(String kind, Consumer<CuttingProxy> cutting) {
    try (GitFixture on = HOSTS.on(kind)) {
      on.approvedMerge();
      boolean cut = interrupt(on, on.closeRequest(), cutting);
      cut |= interrupt(on, on.deleteBranch(), cutting);

      assertThat(on.team.pullRequests()).containsExactly("closed");
      assertThat(on.team.branches()).containsExactly("main");
      assertThat(on.team.length("main")).isEqualTo(3);
      return cut;
    }
  }

  /** Finishes the step, and says whether it had a request to be cut at. */
  private static boolean interrupt(
      GitFixture on, GitStep<?, ?> step, Consumer<CuttingProxy> cutting) {
    step.approve();
    on.restartWorker();
    cutting.accept(on.line);
    Throwable failure = catchThrowable(() -> assertThat(step.finish().changed()).isTrue());
    if (!on.line.recover()) {
      assertThat(failure).isNull();
      return false;
    }
    String where = step + " at " + on.line.requests().getLast().path();
    assertThat(failure)
        .as(where)
        .isInstanceOfSatisfying(
            SystemFailure.class,
            lost -> assertThat(lost.how()).as(where).isInstanceOf(TargetFailure.Unanswered.class));
    on.restartWorker();
    assertThat(step.finish().changed()).as(where).isTrue();
    return true;
  }
}
