package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What the shipped {@code gitops-fix} tells its approvers about the cause. */
final class ShippedGitopsFixTest {
  private static final CheckedRunbook SHIPPED =
      Library.load(List.of(), StandardCatalogue.get()).find("gitops-fix").orElseThrow();
  private static final String COMMIT = "Commit 286a068 changed the image.";
  private static final String WORKED = "The release had worked for 40 minutes.";

  private static SortedMap<String, Object> tree(String json) {
    return Json.tree(Json.read(json, TreeMap.class));
  }

  private static String request(String language, String note, String log) {
    SortedMap<String, Object> diagnosis =
        tree(
            """
            {"clear": false, "offer": {}, "unread": [], "causes": [{
              "kind": "release", "related": true, "namespace": "shop", "object": "Deployment/api",
              "workload": "Deployment/api", "managedBy": {"tool": "argocd"},
              "summary": {"en": "It crashes.", "ja": "クラッシュしています。"},
              "evidence": [{"en": "%s", "ja": "コミット。"}, {"en": "%s", "ja": "ログ。"}],
              "basis": {"en": "%s", "ja": "40 分間は正常でした。"},
              "fix": {"action": "roll-back", "namespace": "shop", "object": "Deployment/api", "toRevision": 1,
                      "field": "", "container": "", "after": "", "thenRestart": "", "known": true}}]}
            """
                .formatted(COMMIT, log, WORKED));
    SortedMap<String, Object> trace =
        tree(
            """
            {"way": "git", "origin": {"en": "%s", "ja": "コミット。"}, "note": {"en": "%4$s", "ja": ""},
             "deployer": %2$s, "nearest": %2$s,
             "fix": {"repository": "deploy", "base": "main", "revert": "%3$s", "at": "%3$s", "file": "", "field": "",
                     "from": "", "to": "", "subject": "Restore", "splices": [], "exclusions": [], "faults": []}}
            """
                .formatted(
                    COMMIT,
                    "{\"kind\": \"Application\", \"namespace\": \"argocd\", \"name\": \"shop\"}",
                    "a".repeat(40),
                    note));
    World world =
        new World(
            SHIPPED.pin(language),
            Mode.EXECUTE,
            new TreeMap<>(
                Map.of(
                    "namespace",
                    "shop",
                    "workload",
                    "",
                    "only",
                    "",
                    "wholeCommit",
                    false,
                    "argoNamespace",
                    "argocd",
                    "steady",
                    "PT5S")));
    for (int i = 0; i < 5; i++) {
      world.says("kubernetes.diagnose", diagnosis);
    }
    world
        .says("git.trace", trace)
        .says(
            "kubernetes.workload",
            tree(
                "{\"release\": {\"revision\": 2, \"previousImages\": [], \"forwardOnly\": false}}"))
        .says("git.commit", tree("{\"subject\": \"Restore\"}"))
        .says("git.open-pull-request", tree("{\"url\": \"https://git.example.com/pull/1\"}"));
    return world.go().askedAt("fix", 1).view().open().approvals().getFirst().ask();
  }

  @Test
  void theRequestQuotesTheLogAndSaysThatTheReleaseHadWorked() {
    String log = "fatal: the mail vendor has closed our contract, stopping";

    assertThat(request("en", "", log))
        .endsWith("to deploy? %s It crashes. %s %s".formatted(COMMIT, WORKED, log));
    assertThat(request("ja", "", log)).endsWith("ますか？コミット。 クラッシュしています。 40 分間は正常でした。 ログ。");
  }

  @Test
  void aQuestionThatIsCutLosesItsLogInsteadOfTheWarningOrTheCommit() {
    String note = "The release also changed a value. ".repeat(16) + "Warning: it may come back.";

    assertThat(request("en", note, "x".repeat(2000)))
        .contains(note, COMMIT, WORKED)
        .endsWith("x…")
        .hasSize(1000);
  }
}
