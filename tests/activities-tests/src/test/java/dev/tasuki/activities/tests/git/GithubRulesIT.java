package dev.tasuki.activities.tests.git;

import static dev.tasuki.activities.tests.git.GitFixture.API;
import static dev.tasuki.activities.tests.git.GitFixture.BRANCH;
import static dev.tasuki.activities.tests.git.GitFixture.FIXED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.BranchRule;
import dev.tasuki.values.error.RunbookError;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of GitHub are followed, or approvers are told that a person has to merge. */
final class GithubRulesIT {
  @AutoClose private static final GitHosts HOSTS = new GitHosts();

  @AutoClose private final GitFixture on = HOSTS.on("github");

  @Test
  void aRulesetNarrowsTheMethodsOfTheRepository() {
    on.hosted().require(BranchRule.ONLY_MERGE_COMMITS);
    var merge = on.approvedMerge();

    assertThat(merge.approve().getFirst()).contains("with a merge commit");
    assertThat(merge.finish().changed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "SIGNED_COMMITS, SIGNED_COMMITS, requires signed commits",
    "SIGNED_COMMITS, CLASSIC, requires signed commits",
    "RESTRICTED_UPDATES, MERGE_QUEUE, bypass the rules",
    "LINEAR_HISTORY, ONLY_MERGE_COMMITS, no merge method"
  })
  void theRunWaitsForAPersonWhoHasToMerge(BranchRule one, BranchRule other, String why) {
    on.hosted().require(one, other);
    var merge = on.approvedMerge();

    assertThat(merge.approve().getFirst()).contains("A PERSON HAS TO MERGE", why);
    assertThat(on.awaitState("waiting")).contains("a person to merge it", why);
    merge.assertFails(RunbookError.TARGET_TRANSIENT, why);
    on.team.merge(1);
    assertThat(merge.act().changed()).isFalse();
    assertThat(on.changesSent()).containsExactly("create branches", "open pull-requests");
  }

  @Test
  void aRefusalThatCouldNotBeForeseenAlsoWaitsForAPerson() {
    on.hosted().require(BranchRule.TICKET_IN_MESSAGE);
    var merge = on.approvedMerge();
    assertThat(merge.approve().get(1)).contains("not known beforehand", "commit messages");
    on.awaitState("ready");

    merge.assertFails(
        RunbookError.TARGET_TRANSIENT, "said: Repository rule violations found", "OPS-");
    on.team.merge(1);
    assertThat(merge.act().changed()).isFalse();
  }

  @Test
  void rulesetsThatCannotBeReadAreUnknown() {
    on.hosted().require(BranchRule.CLASSIC);
    var merge = on.approvedMerge();

    assertThat(merge.approve().get(1))
        .contains("not known beforehand", "rulesets", "who may merge");
    assertThat(merge.finish().changed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "FEATURE_BRANCHES, false, Branch name must",
    "FEATURE_BRANCHES, true, Branch name must",
    "COMPANY_AUTHORS, false, author email address must"
  })
  void aRefusedPushNamesTheRule(BranchRule rule, boolean asApp, String said) {
    on.hosted().require(rule);
    if (asApp) {
      on.useApp(HOSTS.app().privateKey());
    }

    on.revert().assertFails(RunbookError.TARGET_DENIED, "exempt the branches tasuki/*", said);
  }

  @Test
  void anAppMergesUnderSignedCommitsWithOneToken() {
    on.hosted().require(BranchRule.SIGNED_COMMITS, BranchRule.UP_TO_DATE);
    on.useApp(HOSTS.app().privateKey());
    int issued = HOSTS.app().tokens().size();

    assertThat(on.revert().act().output().commit()).isEqualTo(on.team.tip(BRANCH));
    var merge = on.approvedMerge();
    on.team.commit("main", "Write a note", Map.of("README", "Note\n"));
    assertThat(merge.finish().changed()).isTrue();
    assertThat(on.team.file("main", API)).isEqualTo(FIXED);
    assertThat(on.team.message("main")).contains("Tasuki-Run: ");
    assertThat(on.deleteBranch().act().changed()).isTrue();
    assertThat(HOSTS.app().tokens()).hasSize(issued + 1);
  }

  @Test
  void anAppCommitsNewAndDeletedFiles() {
    on.useApp(HOSTS.app().privateKey().replace("\n", "\\n"));
    var commit =
        on.edit(
            Map.of("file", API, "op", "delete-file"),
            Map.of("file", "apps/shop/新/メモ", "op", "create-file", "text", "メモ\r\n"));
    commit.approve();
    commit.act();

    assertThat(on.team.file(BRANCH, API)).isEmpty();
    assertThat(on.team.file(BRANCH, "apps/shop/新/メモ")).isEqualTo("メモ\r\n");
  }

  @ParameterizedTest
  @CsvSource({"commits, AFTER_EFFECT", "refs, BEFORE_EFFECT", "refs, AFTER_EFFECT"})
  void anInterruptedAppLeavesOneSignedCommit(String request, Moment moment) {
    on.useApp(HOSTS.app().privateKey().replace("\n", "\r\n"));
    var commit = on.revert();
    on.line.cut(sent -> sent.path().endsWith("/git/" + request), moment);
    assertThatThrownBy(commit::act).isInstanceOf(SystemFailure.class);
    on.line.recover();
    on.restartWorker();

    String made = commit.act().output().commit();
    assertThat(made).isEqualTo(on.team.tip(BRANCH)).matches(on.hosted().commits()::isSigned);
    assertThat(on.team.length(BRANCH)).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "planted",
        "-----BEGIN %1$s-----\nplanted\n-----END %1$s-----",
        "-----BEGIN %1$s-----\nplan\n-----END %1$s-----"
      })
  void aKeyThatIsNoneIsRefusedAndNotShown(String key) {
    on.useApp(key.formatted("RSA PRIVATE KEY"));

    assertThatThrownBy(on.revert()::act)
        .hasMessageContaining("not an RSA key")
        .hasMessageNotContaining("plan")
        .hasNoCause();
  }

  @Test
  void anAppThatIsNotInstalledSaysSo() {
    on.useApp(HOSTS.app().privateKey());
    on.useProject("other/deploy");

    assertThatThrownBy(on.revert()::act)
        .hasMessageContaining("is not installed on the repository other/deploy");
  }
}
