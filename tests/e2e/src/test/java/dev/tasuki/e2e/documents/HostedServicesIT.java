package dev.tasuki.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.tasuki.activities.knowledge.DescribeServiceHandler;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.knowledge.DescribeService;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.alert.source.AlertSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks for services that cannot run here, held against what those services publish. */
final class HostedServicesIT {
  /**
   * Variables of https://docs.datadoghq.com/integrations/webhooks/, in the form of its examples.
   */
  private static final Map<String, String> DATADOG =
      Map.ofEntries(
          Map.entry("ALERT_QUERY", "avg(last_5m):avg:shop.errors{*} by {kube_cluster_name} > 5"),
          Map.entry("ALERT_CYCLE_KEY", "7654321"),
          Map.entry("ALERT_ID", "1234"),
          Map.entry("ALERT_PRIORITY", "P1"),
          Map.entry("ALERT_SCOPE", "availability-zone:us-east-1a, role:computing-node"),
          Map.entry("ALERT_STATUS", "system.load.1 over host:my-host was > 0"),
          Map.entry("ALERT_TYPE", "error"),
          Map.entry("DATE", "1406662672000"),
          Map.entry("EVENT_TITLE", "[Triggered] [Memory Alert]"),
          Map.entry("HOSTNAME", "my-host"),
          Map.entry("LINK", "https://app.datadoghq.com/event/jump_to?event_id=123456"),
          Map.entry("ORG_ID", "11023"),
          Map.entry("TAGS", "monitor, name:myService, role:computing-node"));

  @TempDir Path folder;

  @Test
  void datadogsPayloadNamesOnlyItsVariablesAndARecoveryEndsTheSameAlert() throws IOException {
    Alert firing = fromDatadog("1234567", "Triggered");
    Alert recovered = fromDatadog("1234568", "Recovered");

    assertThat(firing.status()).isEqualTo(Alert.Status.FIRING);
    assertThat(firing.since()).isEqualTo(Instant.ofEpochMilli(1406662672000L));
    assertThat(firing.link()).isEqualTo(DATADOG.get("LINK"));
    assertThat(firing.labels())
        .containsEntry("severity", "critical")
        .containsEntry("host", "my-host")
        .containsEntry("availability-zone", "us-east-1a")
        .containsEntry("name", "myService");
    assertThat(recovered.status()).isEqualTo(Alert.Status.RESOLVED);
    assertThat(recovered.identity()).isEqualTo(firing.identity());
    assertThat(recovered.episodes()).isEqualTo(firing.episodes());
  }

  private Alert fromDatadog(String event, String transition) throws IOException {
    Map<String, String> values = new HashMap<>(DATADOG);
    values.putAll(Map.of("ID", event, "ALERT_TRANSITION", transition));
    String body =
        Pattern.compile("\\$(\\w+)")
            .matcher(ShownConfiguration.DATADOG_PAYLOAD.text())
            .replaceAll(name -> Objects.requireNonNull(values.get(name.group(1)), name.group()));
    AlertDelivery post =
        new AlertDelivery(
            configured("alerts: { in: { source: datadog, tokens: [env:T], targets: [] } }")
                .alerts()
                .firstEntry()
                .getValue(),
            Map.of(),
            ByteString.copyFromUtf8(body),
            Instant.ofEpochMilli(1406662673000L));
    return new AlertSources().named("datadog").read(post).alerts().getFirst();
  }

  /** By {@code Component.v1alpha1.schema.json} and {@code Entity.schema.json} of Backstage. */
  @Test
  void theComponentHasWhatBackstageRequires() {
    JsonNode component = ShownConfiguration.BACKSTAGE_COMPONENT.tree();

    assertThat(component.path("apiVersion").asText()).isEqualTo("backstage.io/v1alpha1");
    assertThat(List.of("/metadata/name", "/spec/type", "/spec/lifecycle", "/spec/owner"))
        .allMatch(field -> component.at(field).isTextual());
    assertThat(component.at("/metadata/annotations")).isNotEmpty().allMatch(JsonNode::isTextual);
  }

  @Test
  void tasukiReadsTheComponentAsThePageSays() throws IOException {
    Path services = Files.createDirectory(folder.resolve("services"));
    Files.writeString(services.resolve("a.yaml"), ShownConfiguration.BACKSTAGE_COMPONENT.text());
    var systems =
        configured("systems: { all: { kind: service-files, folder: services } }").systems();
    SystemClient catalogue =
        new Systems(systems, Secrets.of(Map.of())::find)
            .client(systems.byName().firstEntry().getValue());

    DescribeService.Output checkout = DescribeServiceHandler.describe(catalogue, "checkout");

    assertThat(checkout.owner()).isEqualTo("@payments");
    assertThat(checkout.tier()).isEqualTo("tier-1");
    assertThat(checkout.dependsOn()).containsExactly("orders-db");
    assertThat(checkout.partners()).containsExactly("Example Bank", "Example Pay");
    assertThat(checkout.runbooks()).containsExactly("db-failover");
  }

  @Test
  void actionlintAcceptsAWorkflowWithThePagesLinesAndATriggerOfItsOwn() throws IOException {
    var workflow = ShownConfiguration.GITHUB_WORKFLOW.tree();
    workflow.withObject("/on").putObject("push").putArray("branches").add("main");
    workflow.setAll(
        ShownConfiguration.yaml("jobs: { a: { runs-on: ubuntu-latest, steps: [{ run: make }] } }"));
    Path file = Files.writeString(folder.resolve("deploy.yml"), workflow.toPrettyString());
    String actionlint = OtherPrograms.fetch(TestTools::fetchActionlint).toString();

    assertThat(ProgramOutput.of(List.of(actionlint, "-shellcheck=", file.toString())))
        .isEqualTo(new ProgramOutput(0, ""));
    assertThat(workflow.at("/on/workflow_dispatch/inputs/tasuki_key/required").asBoolean())
        .as("people who start it by hand have no token")
        .isFalse();
  }

  private TasukiConfiguration configured(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), yaml);
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }
}
