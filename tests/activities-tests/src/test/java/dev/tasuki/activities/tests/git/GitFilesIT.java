package dev.tasuki.activities.tests.git;

import static dev.tasuki.activities.tests.git.GitFixture.API;
import static dev.tasuki.activities.tests.git.GitFixture.BRANCH;
import static dev.tasuki.activities.tests.git.GitFixture.LATER;
import static dev.tasuki.activities.tests.git.GitFixture.UNDECLARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.git.ReadGitFile;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads and edits files on the fake GitHub or, in the long suite, on Gitea. */
@Tag(LongSuite.GIT)
final class GitFilesIT {
  @AutoClose private static final GitHosts HOSTS = new GitHosts();

  private static final Map<String, Object> SCALE =
      Map.of("file", API, "op", "set", "field", "spec.replicas", "value", 5);

  @AutoClose private final GitFixture on = HOSTS.on(LongSuite.isRunning() ? "gitea" : "github");

  @ParameterizedTest
  @EnumSource(Moment.class)
  void editsOfSeveralFilesAreOneCommitEvenIfThePushIsInterrupted(Moment moment) {
    on.team.commit("main", "Add a note", Map.of("apps/shop/old", "Old\n"));
    var commit =
        on.edit(
            SCALE,
            Map.of("file", API, "op", "append", "text", "# Scaled."),
            create("apps/shop/new/note"),
            Map.of("file", "apps/shop/old", "op", "delete-file"));
    assertThat(String.join("\n", commit.approve()))
        .contains("→ replicas: 5", "→ # Scaled.", "new/note:1: ", "→ メモ", "old:1: Old →")
        .doesNotContain("cut short");
    on.line.cut(request -> FakeGitServer.change(request).isPresent(), moment);
    assertThatThrownBy(commit::act).isInstanceOf(SystemFailure.class);
    assertThat(on.line.recover()).isTrue();
    on.restartWorker();

    assertThat(commit.act().output().subject()).isEqualTo("Edit 3 files");
    assertThat(on.team.length(BRANCH)).isEqualTo(on.team.length("main") + 1);
    assertThat(on.team.file(BRANCH, API))
        .isEqualTo(LATER.replace("replicas: 3", "replicas: 5") + "# Scaled.\n");
    on.base = BRANCH;
    assertThat(read("apps/shop", "", "").files()).containsExactly(API, "apps/shop/new/note");
  }

  @Test
  void anotherOldValueVoidsTheApproval() {
    var commit = on.edit(SCALE);
    commit.approve();
    on.team.commit("main", "Scale", Map.of(API, LATER.replace("replicas: 3", "replicas: 9")));

    commit.assertFails(RunbookError.APPROVAL_STALE, "difference");
    assertThat(on.changesSent()).isEmpty();
  }

  @Test
  void approversAreToldIfTheDifferenceIsNotWhole() {
    assertThat(on.edit(Map.of("file", API, "op", "set", "field", "env.A", "value", "b")).approve())
        .anyMatch(line -> line.contains("read the input \"edits\""));
    assertThat(
            on.edit(Map.of("file", API, "op", "append", "text", "# Long.\n".repeat(50))).approve())
        .anyMatch(line -> line.contains("read the input \"edits\""));
  }

  @Test
  void withoutAnApprovalOnlyUngatedPathsAreEditedAndNoCiFilesInThem() {
    for (String file :
        List.of("other", "flags-old/a", "flags/.gitlab-ci.yml", "flags/a/Jenkinsfile")) {
      on.edit(create("apps/shop/flags/a.txt"), create("apps/shop/" + file))
          .assertFails(RunbookError.APPROVAL_UNPROVEN, file, "ungated-paths");
    }
    assertThat(on.changesSent()).isEmpty();

    on.edit(create("apps/shop/flags/a.txt")).act();
    assertThat(on.team.file(BRANCH, "apps/shop/flags/a.txt")).isEqualTo("メモ\n");
  }

  @Test
  void aSecondChangeToTheBranchIsNotReportedAsMade() {
    on.revert().act();

    on.setReplicas(API, "3", "5").assertFails(RunbookError.TARGET_INVALID, "another change");
  }

  @Test
  void noPathLeadsOutOfTheDeclaredOnesOrReplacesAFolder() {
    for (String file : List.of("apps/shop/../x", "apps/shop/.Git/config", "apps/shop//x", "/x")) {
      on.edit(create(file)).assertFails(RunbookError.INPUT_INVALID, "not a valid path");
      on.readFile(file, "", "", true).assertFails(RunbookError.INPUT_INVALID, "not a valid path");
    }
    on.readFile(UNDECLARED, "", "", true).assertFails(RunbookError.TARGET_INVALID, "read-paths");
    on.edit(SCALE, create("infra/x")).assertFails(RunbookError.TARGET_INVALID, "outside the paths");
    on.edit(create("apps/shop")).assertFails(RunbookError.TARGET_INVALID, "regular file");
    on.edit(create(API + "/x")).assertFails(RunbookError.TARGET_INVALID, "not a folder");
    assertThat(on.changesSent()).isEmpty();
  }

  @Test
  void textAndValuesAreReadAndWhatIsMissingIsNotEmpty() {
    assertThat(read(API, "", "").text()).isEqualTo(LATER);
    assertThat(read(API, "spec.replicas", ""))
        .isEqualTo(new ReadGitFile.Output(on.team.tip("main"), true, "3", 3L, List.of(), false));
    assertThat(read(API, "Deployment/api spec.template.spec.containers", "").value())
        .isEqualTo(List.of(Map.of("name", "api", "image", "registry.example/api:1.8")));
    assertThat(read(API, "spec.paused", "").found()).isFalse();
    on.readFile("infra/x", "", "", false).assertFails(RunbookError.TARGET_NOT_FOUND, "infra/x");
  }

  @Test
  void whatIsReadIsMaskedAndBounded() {
    String terraform =
        "# 説明\n".repeat(3_000) + "locals {\n  active = \"blue\"\n  password = \"hunter2\"\n}\n";
    String values =
        "env: { PAUSED: 'true', MAIL: hunter2 }\nnotes: [" + "some words, ".repeat(2_500) + "]";
    on.team.commit("main", "Add", Map.of("infra/main.tf", terraform, "infra/values.yaml", values));

    assertThat(read("infra/main.tf", "", "").truncated()).isTrue();
    assertThat(read("infra/main.tf", "", " = ").text())
        .isEqualTo("  active = \"blue\"\n  password = ***\n");
    assertThat(read("infra/main.tf", "", "hunter").text()).isEmpty();
    assertThat(read("infra/values.yaml", "env", "").value())
        .isEqualTo(Map.of("PAUSED", "true", "MAIL", "***"));
    on.readFile("infra/values.yaml", ".", "", true)
        .assertFails(RunbookError.TARGET_INVALID, "bytes");
    on.readFile("infra/main.tf", "active", "", true)
        .assertFails(RunbookError.TARGET_INVALID, "as text");

    assertThat(altered("infra/main.tf", "", "説明").parts()).containsOnlyKeys("text");
    assertThat(altered("infra/main.tf", "", "password").parts()).containsOnlyKeys("text");
    assertThat(altered("infra/main.tf", "", "active")).isEqualTo(Alterations.NONE);
    assertThat(altered("infra/values.yaml", "env", "").part("value").parts())
        .containsOnlyKeys("MAIL");
  }

  private Alterations altered(String file, String field, String containing) {
    AlterationLog log = new AlterationLog();
    return log.in(Json.tree(log.during(() -> read(file, field, containing))));
  }

  private ReadGitFile.Output read(String file, String field, String containing) {
    return on.readFile(file, field, containing, true).act().output();
  }

  private static Map<String, Object> create(String file) {
    return Map.of("file", file, "op", "create-file", "text", "メモ\n");
  }
}
