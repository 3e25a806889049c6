package dev.tasuki.activities.knowledge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.catalogue.knowledge.MatchRunbooks;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MatchRunbooksHandlerTest {
  private final String yaml;

  MatchRunbooksHandlerTest(@TempDir Path folder) throws IOException {
    write(
        folder,
        "db-failover",
        "Fail a database over when connections fail",
        "データベース接続障害のフェイルオーバー",
        "alert.labels.alertname.startsWith('Rds') && alert.labels.severity == 'page'");
    write(
        folder,
        "db-space",
        "Grow the disk of a database",
        "データベースのディスク拡張",
        "alert.labels.alertname == 'DiskFull'");
    write(folder, "triage", "Look at anything", "初動対応", "alert.labels.alertname != 'Watchdog'");
    yaml =
        "shipped: [node-replace]\nrunbooks: ['%s']\npeople: { members: { aiko: {} }, groups: { '@sre': [aiko] } }\n"
            .formatted(folder);
  }

  private static void write(Path folder, String id, String title, String japanese, String when)
      throws IOException {
    Files.writeString(folder.resolve(id + ".ja.yaml"), "texts: ja\ntitle: " + japanese);
    Files.writeString(
        folder.resolve(id + ".yaml"),
        """
        runbook: %s
        title: %s
        category: data
        owner: "@sre"
        target: none
        triggers: [{ source: alertmanager, when: "%s" }]
        steps: [{ id: freeze, action: change.freeze }]
        """
            .formatted(id, title, when));
  }

  @Test
  void alertsComeBeforeWordsAndEachRankHasItsReason() {
    HandlersOfYaml handlers = HandlersOfYaml.of(yaml);
    String text = "The database connection is failing";
    assertThat(handlers.act(MatchRunbooks.CONTRACT, Map.of("text", text)).ids())
        .containsExactly("db-failover", "db-space");
    assertThat(
            handlers
                .act(MatchRunbooks.CONTRACT, Map.of("text", text, "alerts", List.of("DiskFull")))
                .candidates())
        .extracting("id", "because")
        .containsExactly(
            tuple("db-space", "its trigger names DiskFull; its name or title has database"),
            tuple("db-failover", "its name or title has database, connections, fail"));
    assertThat(
            handlers.act(MatchRunbooks.CONTRACT, Map.of("alerts", List.of("RdsDown"))).candidates())
        .extracting("because")
        .containsExactly("its trigger names RdsDown");
    assertThat(
            handlers
                .act(MatchRunbooks.CONTRACT, Map.of("category", "data", "text", "disks", "most", 2))
                .ids())
        .containsExactly("db-space", "db-failover");
    assertThat(handlers.act(MatchRunbooks.CONTRACT, Map.of("category", "node")).ids())
        .as("the one that asks")
        .doesNotContain("node-replace");
    assertThat(handlers.act(MatchRunbooks.CONTRACT, Map.of("text", "${.*} %s")).ids()).isEmpty();
  }

  @Test
  void aJapaneseSentenceIsUnderstoodAndAnsweredInJapanese() {
    assertThat(
            HandlersOfYaml.of(yaml + "language: ja")
                .act(MatchRunbooks.CONTRACT, Map.of("text", "ﾃﾞｰﾀﾍﾞｰｽに接続できません"))
                .candidates())
        .hasSize(2)
        .first()
        .isEqualTo(
            new MatchRunbooks.Candidate(
                "db-failover",
                "データベース接続障害のフェイルオーバー",
                "名前またはタイトルに一致: データベース, 接続障害; よくある状況の説明に一致: 「接続できません」の関連語"));
  }

  @Test
  void theRunbookThatClosesAnIncidentIsNoCandidateForFixingOne() {
    assertThat(
            HandlersOfYaml.of(yaml.replace("[node-replace]", "[incident]"))
                .act(MatchRunbooks.CONTRACT, Map.of("category", "incident"))
                .ids())
        .contains("aws-resource-diagnose")
        .doesNotContain("incident-close-and-review");
  }

  @Test
  void aWorkerWithoutTheFolderSaysSo(@TempDir Path empty) {
    HandlersOfYaml.of("runbooks: ['%s/none']".formatted(empty))
        .fails(RunbookError.TARGET_UNCONFIGURED, MatchRunbooks.CONTRACT, Map.of());
  }

  @Test
  void aStrictMatchNeedsAnAlertOrAWholeSymptom() {
    HandlersOfYaml handlers =
        HandlersOfYaml.of(
            yaml.replace("shipped: [node-replace]", "").replaceFirst("runbooks: .*", ""));
    List<String> vague =
        List.of(
            "35% of checkouts fail",
            "Checkout is failing for most customers",
            "Customers cannot pay; it costs us 2,000 USD an hour",
            "The premium plan cannot be bought",
            "Reservations fail since 09:00",
            "Login is slow",
            "Customers lose their connection",
            "The search function is broken",
            "The site is down",
            "Orders are lost",
            "Users get errors on the account page",
            "Search returns old results",
            "The savings page is empty",
            "HighErrorRatio",
            "決済の 35% が失敗している",
            "予約ができない",
            "料金プランの画面が開かない",
            "サイトが遅い");
    for (String text : vague) {
      assertThat(handlers.act(MatchRunbooks.CONTRACT, Map.of("text", text, "strict", true)).ids())
          .as(text)
          .isEmpty();
    }
    Map<String, String> stated =
        Map.of(
            "CoreDNS is down and DNS lookups time out",
            "cluster-dns-recover",
            "Checkout fails: database connections are timing out",
            "db-failover",
            "FATAL: too many connections",
            "db-pressure-relieve",
            "the Lambda function is throttled",
            "lambda-failure-recover",
            "Our Savings Plan expired",
            "cost-commitment-review",
            "Pod 内で名前解決できない",
            "cluster-dns-recover");
    stated.forEach((text, runbook) ->
        assertThat(handlers.act(MatchRunbooks.CONTRACT, Map.of("text", text, "strict", true)).ids())
            .as(text)
            .containsExactly(runbook));
    assertThat(
            handlers
                .act(
                    MatchRunbooks.CONTRACT,
                    Map.of(
                        "text", vague.getFirst(), "alerts", List.of("CoreDNSDown"), "strict", true))
                .ids())
        .containsExactly("cluster-dns-recover");
  }
}
