package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.PrometheusPrograms;
import dev.tasuki.starter.alert.rules.RuleSet;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The files of {@code deploy/monitoring}, without any process. */
final class MonitoringFilesTest {
  private static final Path MONITORING =
      TestingTasuki.home().resolve("deploy").resolve("monitoring");
  private static final int WIDTH = 24;

  /** What a person reads in a dashboard, and the id that two of them may not share. */
  private static final List<String> TEXTS =
      List.of("title", "description", "label", "legendFormat", "renameByName", "matcher", "uid");

  private static JsonNode dashboard(String file) throws IOException {
    return Json.read(Files.readString(MONITORING.resolve(file)), JsonNode.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tasuki.rules.test.yml", "cluster.rules.test.yml"})
  void theRulesPassTheirTests(String file) throws Exception {
    ProcessBuilder promtool =
        new ProcessBuilder(prometheus().promtool().toString(), "test", "rules", file);
    ProgramOutput test = ProgramOutput.of(promtool.directory(MONITORING.toFile()));
    assertThat(test.code()).as(test.text()).isZero();
  }

  /** Skips where it cannot be had in seconds. */
  private static PrometheusPrograms prometheus() {
    try {
      return TestingTasuki.tools().fetchPrometheus();
    } catch (RunbookException e) {
      return Assumptions.abort(e.toString());
    }
  }

  @Test
  void everyAlertSaysInBothLanguagesWhatIsWrongAndWhereToReadOn() throws IOException {
    Object rules =
        new Load(LoadSettings.builder().build())
            .loadFromString(Files.readString(MONITORING.resolve("tasuki.rules.yml")));
    List<JsonNode> all =
        Json.read(Json.write(rules), JsonNode.class).findValues("rules").stream()
            .flatMap(JsonNode::valueStream)
            .toList();
    assertThat(all).hasSizeGreaterThan(10);
    for (JsonNode rule : all) {
      String name = rule.path("alert").asText();
      assertThat(rule.at("/labels/severity").asText()).as(name).isIn("warning", "critical");
      assertThat(rule.path("annotations").propertyStream().map(Map.Entry::getKey))
          .as(name)
          .containsExactlyInAnyOrder(
              "summary", "description", "summary_ja", "description_ja", "runbook_url");
      assertThat(rule.at("/annotations/runbook_url").asText())
          .isEqualTo("https://tasuki.example.com/runbooks/" + name);
    }
  }

  @Test
  void aDashboardAsksTheOneSourceThatItsUserChoosesAndItsPanelsDoNotOverlap() throws IOException {
    JsonNode dashboard = dashboard("dashboard.json");
    assertThat(dashboard.at("/templating/list")).hasSize(1);
    assertThat(dashboard.at("/templating/list/0/type").asText()).isEqualTo("datasource");
    assertThat(dashboard.path("panels").findValues("datasource"))
        .isNotEmpty()
        .allMatch(source -> source.path("uid").asText().equals("${datasource}"));
    Set<Integer> ids = new HashSet<>();
    Set<Integer> taken = new HashSet<>();
    for (JsonNode panel : dashboard.path("panels")) {
      String title = panel.path("title").asText();
      assertThat(ids.add(panel.path("id").asInt())).as(title).isTrue();
      JsonNode at = panel.path("gridPos");
      assertThat(at.path("x").asInt() + at.path("w").asInt()).as(title).isBetween(1, WIDTH);
      for (int x = 0; x < at.path("w").asInt(); x++) {
        for (int y = 0; y < at.path("h").asInt(); y++) {
          int cell = (at.path("y").asInt() + y) * WIDTH + at.path("x").asInt() + x;
          assertThat(taken.add(cell)).as("%s lies over another", title).isTrue();
        }
      }
    }
  }

  @Test
  void theDashboardsOfBothLanguagesDifferInTheirTextsAlone() throws IOException {
    assertThat(withoutTexts(dashboard("dashboard.ja.json")))
        .isEqualTo(withoutTexts(dashboard("dashboard.json")));
  }

  private static JsonNode withoutTexts(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.remove(TEXTS);
    }
    node.forEach(MonitoringFilesTest::withoutTexts);
    return node;
  }

  private static final String MERGING_RULES =
      """
      groups:
        - name: shop
          rules:
            - &down
              alert: Down
              expr: vector(1)
              labels: &page { severity: critical, tier: web }
            - <<: *down
              alert: StillDown
            - <<: [{ alert: First }, *down]
              labels: { <<: *page, tier: db }
      """;

  /** promtool is asked whether the alerts are those that Tasuki expects. */
  @Test
  void aRuleFileIsReadAsPrometheusReadsIt(@TempDir Path folder) throws Exception {
    RuleSet rules = new RuleSet(Map.of(), Map.of());
    assertThat(rules.add(MERGING_RULES)).isTrue();
    List<?> expected =
        rules.posts().stream()
            .map(post ->
                Map.of(
                    "eval_time",
                    "1m",
                    "alertname",
                    post.rule(),
                    "exp_alerts",
                    List.of(
                        Map.of(
                            "exp_labels",
                            Json.read(post.body(), JsonNode.class).at("/alerts/0/labels")))))
            .toList();
    Files.writeString(folder.resolve("rules.yml"), MERGING_RULES);
    Files.writeString(
        folder.resolve("test.yml"),
        Json.write(
            Map.of(
                "rule_files",
                List.of("rules.yml"),
                "tests",
                List.of(Map.of("alert_rule_test", expected)))));
    String promtool = prometheus().promtool().toString();

    assertThat(
            ProgramOutput.of(
                    new ProcessBuilder(promtool, "check", "rules", "rules.yml")
                        .directory(folder.toFile()))
                .ofSuccess())
        .contains(expected.size() + " rules found");
    assertThat(
            ProgramOutput.of(
                    new ProcessBuilder(promtool, "test", "rules", "test.yml")
                        .directory(folder.toFile()))
                .ofSuccess())
        .contains("SUCCESS");
  }

  /** Prometheus has them since version 3, which is newer than the promtool of these tests. */
  @Test
  void theLabelsOfAGroupCountUnlessItsRuleHasThem() {
    RuleSet rules = new RuleSet(Map.of(), Map.of());
    assertThat(
            rules.add(
                MERGING_RULES.replace("name: shop", "labels: { team: shop, severity: info }")))
        .isTrue();

    assertThat(rules.posts())
        .hasSize(3)
        .allSatisfy(post ->
            assertThat(post.body()).contains("\"team\":\"shop\"", "\"severity\":\"critical\""));
  }
}
