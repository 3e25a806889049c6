package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperationsCommandTest {
  private static CommandRun run(String words) {
    return CommandRun.of(Map.of(), ("operations " + words).strip().split(" ", -1));
  }

  @Test
  void itListsServicesAndTheOperationsThatHaveAWord() {
    assertThat(run("").out).containsPattern("ec2 +\\d{3} +Amazon Elastic Compute Cloud");
    assertThat(run("secretsmanager value").out)
        .containsPattern("GetSecretValue +- +- +refused")
        .containsPattern("PutSecretValue +dangerous +token +table")
        .doesNotContain("RotateSecret");
  }

  @Test
  void itShowsRiskAndFieldsOfAnOperation() {
    assertThat(run("ec2 modify-volume").out)
        .contains("risk disruptive", "account, size, type", "ec2:DescribeVolumesModifications")
        .containsPattern("volumeId +required +string")
        .containsPattern("  modificationState +string: modifying");
  }

  @Test
  void whatCannotBeCalledIsAnsweredAsByTheChecker() {
    assertThat(run("cloudtrial").err).contains("did you mean \"cloudtrail\"?");
    assertThat(run("eks ListUpdats").err).contains("did you mean \"ListUpdates\"?");
    assertThat(run("sts AssumeRole").err).contains("refuses \"AssumeRole\"");
    assertThat(CommandRun.of(Map.of("LANG", "ja_JP.UTF-8"), "operations", "sts", "AssumeRole").err)
        .contains("認証情報");
  }
}
