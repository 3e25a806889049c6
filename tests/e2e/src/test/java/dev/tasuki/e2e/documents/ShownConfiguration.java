package dev.tasuki.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.MarkdownPage.Block;
import dev.tasuki.values.json.Json;
import java.util.List;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Each block of configuration that a document shows for another program. */
public enum ShownConfiguration {
  ALERTMANAGER("docs/operate/alertmanager.md", "yaml", "webhook_configs:"),
  ALERTMANAGER_WITH_CHILD_ROUTES("docs/operate/alertmanager.md", "yaml", "receiver: pager"),
  ALERTMANAGER_HEARTBEAT("docs/operate/alertmanager.md", "yaml", "alertname=\"Watchdog\""),
  PROMETHEUS_LABELS("docs/operate/alertmanager.md", "yaml", "external_labels:"),
  DATADOG_PAYLOAD("docs/operate/alert-sources.md", "json", "$ALERT_ID"),
  MCP_CLIENT("docs/operate/agents.md", "json", "mcpServers"),
  SERVICE_ACCOUNTS("docs/start/production.md", "sh", "kind: Secret"),
  JOURNAL_TABLE("docs/operate/journal.md", "sql", "tasuki_journal"),
  TEMPORAL_DYNAMIC_CONFIG("docs/operate/operations.md", "yaml", "MaxPollRPS"),
  PROBE_TABLE("docs/write/probes.md", "sql", "tasuki_probe"),
  NGINX("docs/operate/slack.md", "nginx", "/slack/"),
  GITHUB_WORKFLOW("docs/operate/systems.md", "yaml", "workflow_dispatch:"),
  BACKSTAGE_COMPONENT("docs/operate/systems.md", "yaml", "kind: Component"),
  WORKLOAD_ANNOTATIONS("docs/reference/logs.md", "yaml", "tasuki.dev/normal-lines"),
  ERROR_ROWS("docs/reference/logs.md", "yaml", "tasuki.dev/errors"),
  SIGNAL_ROWS("docs/reference/metrics.md", "yaml", "tasuki.dev/signals"),
  PARENT_CHART_VALUES("deploy/README.md", "yaml", "assignedUser:"),
  TRIAL_RUNNER_VALUES("docs/operate/runners.md", "yaml", "trial:"),
  PLUGIN_VALUES("docs/operate/plugins.md", "yaml", "configMap:"),
  HELM_VALUES("deploy/README.md", "yaml", "in-cluster:");

  private final String page;
  private final String language;
  private final String mark;

  /** The one block of this page and language that contains {@code mark}. */
  ShownConfiguration(String page, String language, String mark) {
    this.page = page;
    this.language = language;
    this.mark = mark;
  }

  Block block() {
    List<Block> found =
        MarkdownPage.of(page).blocks().stream()
            .filter(block -> block.language().equals(language) && block.text().contains(mark))
            .toList();
    assertThat(found).as("%s blocks of %s with \"%s\"", language, page, mark).hasSize(1);
    return found.getFirst();
  }

  /** As the page has it. */
  public String text() {
    return block().text();
  }

  /** Of a block of YAML: a tree that the caller may change. */
  public ObjectNode tree() {
    return yaml(text());
  }

  public static ObjectNode yaml(String text) {
    Object read = new Load(LoadSettings.builder().build()).loadFromString(text);
    return Json.read(Json.write(read), ObjectNode.class);
  }
}
