package dev.tasuki.activities.tests.git;

import static dev.tasuki.activities.tests.git.GitFixture.API;
import static dev.tasuki.activities.tests.git.GitFixture.BRANCH;
import static dev.tasuki.activities.tests.git.GitFixture.LATER;
import static dev.tasuki.activities.tests.git.GitFixture.UNDECLARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.git.Splice;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A splice is pushed before any approval, so it writes only earlier lines and plain words. */
class SplicesIT {
  private static final String SCRIPT = "apps/shop/build.sh";
  private static final String WORKFLOW = "apps/shop/.github/workflows/test.yaml";
  private static final String OLD_SCRIPT = "make clean\nmake all\n";
  private static final int TAG = LATER.indexOf("1.8");

  @AutoClose private static final GitHosts HOSTS = new GitHosts();
  @AutoClose private final GitFixture git = HOSTS.on("github");
  private String earlier = "";

  @BeforeEach
  void commit() {
    earlier = git.team.commit("main", "Build", Map.of(SCRIPT, OLD_SCRIPT, WORKFLOW, "run: make\n"));
    git.team.commit("main", "Build less", Map.of(SCRIPT, "make all\n"));
  }

  @Test
  void aWordAndAnEarlierLineOfTheSameFileAreWritten() {
    push(Splice.writing(API, TAG, TAG + 3, "1.7"), copying(SCRIPT, earlier, SCRIPT, 11));

    assertThat(git.team.file(BRANCH, API)).isEqualTo(GitFixture.FIXED);
    assertThat(git.team.file(BRANCH, SCRIPT)).isEqualTo(OLD_SCRIPT);
  }

  @Test
  void nothingButAPlainWordIsWritten() {
    for (String word : List.of("1.7\nhostPID: true", "$(id)", "{{ .Values }}", "\"1.7")) {
      assertRefused(Splice.writing(API, TAG, TAG + 3, word));
    }
  }

  @Test
  void whatCiRunsGetsNoWordsAndNoLinesOfOtherFiles() {
    assertRefused(Splice.writing(SCRIPT, 5, 8, "install"));
    assertRefused(Splice.writing(WORKFLOW, 5, 9, "env"));
    assertRefused(copying(SCRIPT, earlier, SCRIPT, 4));
    assertRefused(copying(SCRIPT, earlier, API, LATER.length()));
    assertRefused(copying(WORKFLOW, earlier, SCRIPT, 11));
  }

  @Test
  void linesComeOnlyFromDeclaredFilesInThePastOfTheBranch() {
    String unreviewed = git.team.commit("draft", "Try", Map.of(SCRIPT, "make other\n"));

    assertRefused(copying(SCRIPT, unreviewed, SCRIPT, 11));
    assertRefused(copying(API, earlier, UNDECLARED, GitFixture.BAD.length()));
    assertThatThrownBy(() -> push(Splice.writing(UNDECLARED, 0, 0, "a")))
        .hasMessageContaining("outside the paths");
  }

  @Test
  void positionsHaveToFitTheFiles() {
    assertRefused(Splice.writing(API, TAG, 9_999, "1.7"));
    assertRefused(Splice.writing(API, TAG, TAG - 1, "1.7"));
    assertRefused(copying(SCRIPT, earlier, SCRIPT, 9_999));
    assertRefused(
        Splice.writing(API, TAG, TAG + 3, "1"), Splice.writing(API, TAG + 1, TAG + 2, "2"));
  }

  /** Puts the beginning of a file at a commit before the first line. */
  private static Splice copying(String file, String commit, String source, int length) {
    return new Splice(file, 0, 0, commit + ":" + source, 0, length, "");
  }

  private void assertRefused(Splice... splices) {
    assertThatThrownBy(() -> push(splices)).hasMessageContaining("does not fit the file");
    assertThat(git.team.branches()).doesNotContain(BRANCH);
  }

  private void push(Splice... splices) {
    String at = git.team.tip("main");
    CommitFix.Input input =
        new CommitFix.Input(
            "deploy",
            "main",
            BRANCH,
            git.bad,
            "",
            "",
            "",
            "",
            List.of(),
            "Restore the tag",
            at,
            List.of(splices),
            List.of());
    new GitStep<>(git, CommitFix.CONTRACT, input, "run-1").act();
  }
}
