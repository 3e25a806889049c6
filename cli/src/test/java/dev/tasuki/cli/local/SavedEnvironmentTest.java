package dev.tasuki.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.local.LocalRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SavedEnvironmentTest {
  private static final LocalScripts SCRIPTS =
      new LocalScripts(List.of("deploy \"$CI_COMMIT_SHA\" >>\"$GITHUB_OUTPUT\""));
  private static final PinnedTarget NOWHERE = in(Optional.empty());

  private static PinnedTarget in(Optional<LocalRun.AwsAccount> account) {
    return new PinnedTarget(Optional.empty(), List.of(), account, new TreeMap<>(), false);
  }

  private static boolean isNoticed(String name, LocalScripts scripts, PinnedTarget target) {
    return SavedEnvironment.of(scripts)
        .with(Map.of(name, "a"), target, "key")
        .compare(Map.of(name, "b"), target, "key", value -> value)
        .changed()
        .contains(name);
  }

  @Test
  void whatCanLeadAScriptElsewhereIsCompared() {
    assertThat(
            List.of(
                "PGHOST",
                "PATH",
                "KUBECONFIG",
                "LC_ALL",
                "VAULT_TOKEN",
                "TASUKI_SECRET_DB",
                "BUILD_ENV",
                "CI_DB_HOST",
                "SSH_HOST",
                "GITHUB_REPOSITORY",
                "CI_COMMIT_SHA",
                "AWS_ACCESS_KEY_ID"))
        .allMatch(name -> isNoticed(name, SCRIPTS, NOWHERE));
  }

  @Test
  void whatDiffersInEveryTerminalOrJobIsNot() {
    assertThat(
            List.of(
                "OLDPWD",
                "SSH_AUTH_SOCK",
                "TMUX_PANE",
                "GITHUB_RUN_ID",
                "GITHUB_OUTPUT",
                "CI_JOB_TOKEN",
                "BUILD_NUMBER",
                "AWS_PROFILE"))
        .noneMatch(name -> isNoticed(name, SCRIPTS, NOWHERE));
  }

  @Test
  void theCredentialsOfAPinnedAccountMayRotate() {
    PinnedTarget pinned =
        in(
            Optional.of(
                new LocalRun.AwsAccount("prod", "123456789012", "us-east-1", Optional.empty())));
    assertThat(isNoticed("AWS_SESSION_TOKEN", SCRIPTS, pinned)).isFalse();
    assertThat(isNoticed("AWS_ENDPOINT_URL", SCRIPTS, pinned)).isTrue();
  }

  @Test
  void withoutLocalScriptsOnlySettingsMatter() {
    LocalScripts none = new LocalScripts(List.of());
    assertThat(isNoticed("PGHOST", none, NOWHERE)).isFalse();
    assertThat(isNoticed("TASUKI_TEMPORAL_ADDRESS", none, NOWHERE)).isTrue();
  }

  @Test
  void aDigestDependsOnTheKeyAndOnTheName() {
    Map<String, String> variables = Map.of("A", "hunter2", "B", "hunter2");
    assertThat(
            Stream.of("one", "two")
                .flatMap(key ->
                    SavedEnvironment.of(SCRIPTS)
                        .with(variables, NOWHERE, key)
                        .digests()
                        .values()
                        .stream()))
        .hasSize(4)
        .doesNotHaveDuplicates()
        .allMatch(digest -> digest.matches("[0-9a-f]{64}"));
  }

  @Test
  void onlyScriptsThatMentionAwsHaveItsAccountLookedUp() {
    assertThat(new LocalScripts(List.of("id=$(aws sts get-caller-identity)")).mentionAws())
        .isTrue();
    assertThat(new LocalScripts(List.of("# not on aws\ngrep flaws draws.txt")).mentionAws())
        .isFalse();
  }
}
