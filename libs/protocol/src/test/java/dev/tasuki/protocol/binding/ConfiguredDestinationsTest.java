package dev.tasuki.protocol.binding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.start.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfiguredDestinationsTest {
  private static final String SETTINGS =
      """
      accounts:
        main: { id: "123456789012", regions: [eu-west-1] }
      clusters:
        prod: { account: main }
      systems:
        alerts: { kind: alertmanager, url: "https://alerts.example.com", token: env:ALERTS }
        jira: { kind: jira-data-center, url: "https://jira.example.com", token: env:JIRA, projects: { ops: OPS, security: SEC } }
      runners:
        hosts:
          ssh: { hosts: [app-1, app-2], port: 2200, known-hosts: known_hosts }
          identities: { deploy: { user: deploy, key: env:KEY, secrets: [admin, other] } }
          secrets: { admin: env:ADMIN, other: env:OTHER }
          runbooks: [sample]
          targets: [prod]
      """;
  private static final Map<String, Object> INPUT =
      Map.of(
          "runner",
          "hosts",
          "host",
          "app-1",
          "secrets",
          Map.of("KEY", "secret:runner/admin"),
          "project",
          "ops");

  @TempDir private Path folder;

  private ConfiguredDestinations read(String yaml) throws IOException {
    Loaded loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), yaml), new TreeMap<>());
    return new ConfiguredDestinations(
        loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems())),
        _ -> Optional.of(yaml.contains("# moved") ? "https://b" : "https://a"));
  }

  private List<String> changed(String action, Map<String, Object> atGate, String from, String to)
      throws IOException {
    assertThat(SETTINGS).contains(from);
    ConfiguredDestinations before = read(SETTINGS);
    ConfiguredDestinations after = read(SETTINGS.replace(from, to));
    ActionContract<?, ?> contract = StandardCatalogue.get().find(action).orElseThrow();
    Target target = new TargetLookup(before.configuration()).find("prod").orElseThrow();
    return new Binding(before.of(contract, atGate, target), true, List.of())
        .differences(after.namedBy(contract, INPUT, target), after::valueOf).stream()
            .map(it -> it.before().kind())
            .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubernetes.cordon    | 'clusters:'    | 'clusters: # moved' | cluster
          aws.ec2.grow-volume  | 123456789012   | 210987654321        | account
          aws.ec2.grow-volume  | 'clusters:'    | 'clusters: # moved' |
          alertmanager.silence | alerts.example | other.example       | silences
          alertmanager.silence | env:ALERTS     | env:STAGING         | silences
          alertmanager.silence | jira.example   | other.example       |
          ticket.create        | OPS            | DEV                 | tracker
          ticket.create        | SEC            | DEV                 |
          script.run           | 2200           | 2201                | runner
          script.run           | 'user: deploy' | 'user: root'        | runner
          script.run           | env:ADMIN      | env:ROOT            | secret
          script.run           | env:OTHER      | env:ROOT            |
          script.run           | ', app-2'      | ''                  |
          """)
  void onlyAnEditOfWhereTheStepGoesIsADifference(String action, String from, String to, String kind)
      throws IOException {
    assertThat(changed(action, INPUT, from, to)).isEqualTo(Stream.ofNullable(kind).toList());
  }

  @Test
  void aStepThatDoesNotKnowItsProjectAtTheGateIsBoundToAllOfThem() throws IOException {
    assertThat(changed("ticket.create", Map.of(), "SEC", "DEV")).containsExactly("tracker");
    assertThat(changed("ticket.create", Map.of(), "2200", "2201")).isEmpty();
  }

  /** The others reach only Tasuki itself, or its one Slack workspace. */
  @Test
  void everyShippedChangeSaysWhereItGoes() throws IOException {
    ConfiguredDestinations destinations = read(SETTINGS);
    Target target = new TargetLookup(destinations.configuration()).find("prod").orElseThrow();
    assertThat(StandardCatalogue.get().all())
        .filteredOn(it -> it.risk().changes() && destinations.namedBy(it, INPUT, target).isEmpty())
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it.name()).matches("(incident|people|slack)\\..*"));
  }
}
