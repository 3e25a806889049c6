package dev.tasuki.starter.alert.source;

import static dev.tasuki.starter.alert.source.SamplePosts.NOW;
import static dev.tasuki.starter.alert.source.SamplePosts.TOPIC;
import static dev.tasuki.starter.alert.source.SamplePosts.alert;
import static dev.tasuki.starter.alert.source.SamplePosts.configured;
import static dev.tasuki.starter.alert.source.SamplePosts.load;
import static dev.tasuki.starter.alert.source.SamplePosts.plain;
import static dev.tasuki.starter.alert.source.SamplePosts.post;
import static dev.tasuki.starter.alert.source.SamplePosts.read;
import static dev.tasuki.starter.alert.source.SamplePosts.sample;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.AlertsCheckup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AlertSourcesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          alertmanager, alertmanager, KubeNodeNotReady, MEDIUM, //prod-a, node, ip-10-0-1-17
          grafana, grafana, KubeNodeNotReady, MEDIUM, //prod-a, ruleUID, ae3x
          sns, cloudwatch, orders-connections-critical, CRITICAL, 123456789012/eu-west-1/, DBClusterIdentifier, orders
          sqs, cloudwatch, orders-connections-critical, CRITICAL, 123456789012/eu-west-1/, metric, DatabaseConnections
          eventbridge, eventbridge, EKS Addon Health Degraded, MEDIUM, 123456789012/eu-west-1/arn:aws:eks:eu-west-1:123456789012:cluster/shop, source, aws.eks
          guardduty, guardduty, Execution:Runtime/ReverseShell, HIGH, 123456789012/eu-west-1/arn:aws:eks:eu-west-1:123456789012:cluster/shop, pod, web-1
          health, health, AWS_EC2_INSTANCE_RETIREMENT_SCHEDULED, MEDIUM, 123456789012/eu-west-1/, entity, i-0a1b2c3d
          falco, falco, Terminal shell in container, LOW, //, pod, web-1
          datadog, datadog, [shop] Many errors, HIGH, //shop, service, checkout
          pagerduty, pagerduty, Checkout is down, CRITICAL, //, number, 17
          generic, generic, com.example.login.impossible, HIGH, //, subject, aiko
          """)
  void eachSourceReadsItsSample(
      String source,
      String maker,
      String name,
      AlertSeverity severity,
      String place,
      String label,
      String value) {
    Alert alert = alert(source, sample(source));
    assertThat(alert)
        .extracting("source", "name", "severity", "status")
        .containsExactly(maker, name, severity, Alert.Status.FIRING);
    assertThat(
            String.join(
                "/", alert.place().account(), alert.place().region(), alert.place().cluster()))
        .isEqualTo(place);
    assertThat(alert.labels()).containsEntry(label, value);
    assertThat(alert.since()).isBetween(NOW.minusSeconds(60), NOW);
    assertThat(alert.asSeenByTriggers().keySet())
        .as("tests of runbooks see the same fields")
        .isEqualTo(
            new RunbookTestAlert(
                    maker,
                    alert.labels(),
                    alert.annotations(),
                    severity,
                    alert.place(),
                    new TreeMap<>())
                .seen(NOW)
                .keySet());
  }

  @Test
  void everySourceThatIsWrittenIsListed() throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("src/main/java/dev/tasuki/starter/alert/source"))) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .filteredOn(name -> name.endsWith("Source.java") && !name.equals("AlertSource.java"))
          .containsExactlyInAnyOrderElementsOf(
              AlertSettings.SOURCES.stream()
                  .map(name -> SamplePosts.SOURCES.named(name).getClass().getSimpleName() + ".java")
                  .toList());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "severity, Critical, CRITICAL",
    "SEVERITY, SEV-1, CRITICAL",
    "severity, Ｐ１, CRITICAL",
    "severity, P0, CRITICAL",
    "severity, 緊急, CRITICAL",
    "priority, P1, CRITICAL",
    "severity, Sev 2, HIGH",
    "severity, non-critical, MEDIUM",
    "severity, P10, MEDIUM"
  })
  void aSeverityIsReadHoweverItIsWritten(String label, String value, AlertSeverity meant) {
    String post =
        sample("alertmanager")
            .replace("\"severity\": \"warning\"", "\"%s\": \"%s\"".formatted(label, value));
    assertThat(alert("alertmanager", post).severity()).isEqualTo(meant);
  }

  @ParameterizedTest
  @CsvSource({
    "info-api-5xx-CRITICAL, CRITICAL",
    "OrdersCriticalErrors, CRITICAL",
    "[SEV-1] orders, CRITICAL",
    "orders-non-critical, MEDIUM",
    "OrdersNonCritical, MEDIUM",
    "orders-http1, MEDIUM"
  })
  void anAlarmHasTheMostSevereWordOfItsName(String name, AlertSeverity meant) {
    String post = sample("cloudwatch").replace("orders-connections-critical", name);
    assertThat(alert("eventbridge", post).severity()).isEqualTo(meant);
  }

  @Test
  void anAlarmIsTheSameOnEachWay() {
    assertThat(
            List.of(
                alert("sns", sample("sns")),
                alert("sqs", sample("sns")),
                alert("sqs", sample("cloudwatch")),
                alert("sns", sample("sns").replace("AlarmArn", "Old"))))
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("detail")
        .containsOnly(alert("eventbridge", sample("cloudwatch")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sqs | sqs | "ALARM" | "OK" | RESOLVED | false
          sqs | sqs | "ALARM" | "INSUFFICIENT_DATA" | IGNORED | true
          sqs | sqs | 11:59 | 11:58 | FIRING | false
          eventbridge | cloudwatch | "ALARM" | "ALARM", "actionsSuppressedBy": "Alarm" | IGNORED | true
          eventbridge | eventbridge | -0001 | -0002 | FIRING | false
          eventbridge | guardduty | -0001 | -0002 | FIRING | true
          eventbridge | guardduty | aws.guardduty | my.app | FIRING | false
          guardduty | guardduty | false | true | IGNORED | true
          eventbridge | health | upcoming | closed | RESOLVED | true
          health | health | 123456789012 | 123456789013 | FIRING | false
          falco | falco | 11:59 | 11:50 | FIRING | true
          falco | falco | web-1 | web-2 | FIRING | false
          datadog | datadog | Triggered | Recovered | RESOLVED | true
          datadog | datadog | Triggered | Re-Warn | FIRING | true
          datadog | datadog | 8099 | 9000 | FIRING | false
          grafana | grafana | "orgId": 1 | "orgId": 2 | FIRING | false
          pagerduty | pagerduty | triggered | resolved | RESOLVED | false
          pagerduty | pagerduty | incident.triggered | pagey.ping | IGNORED | false
          pagerduty | pagerduty | null | {"name": "Tasuki"} | IGNORED | true
          pagerduty | pagerduty | d41d | node-replace:prod-a:7f3ak27q5d | IGNORED | true
          """)
  void whatChangesInAPostDecidesStatusAndEpisode(
      String source,
      String file,
      String from,
      String to,
      Alert.Status status,
      boolean sameEpisode) {
    Alert first = alert(source, sample(file));
    Alert second = alert(source, sample(file).replace(from, to));
    assertThat(sample(file)).contains(from);
    assertThat(second.status()).isEqualTo(status);
    assertThat(
            second.identity().equals(first.identity())
                && second.episodes().equals(first.episodes()))
        .isEqualTo(sameEpisode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"process": {"name": "sh"}}                                                    | aiko
          {"user": {"name": "aiko", "type": "IAMUser", "account": {"uid": "123456789012"}}} | aiko
          {"user": {"name": "aiko", "type": "IAMUser", "account": {"uid": "222222222222"}}} |
          {"user": {"name": "ben", "type": "IAMUser"}}                                   |
          """)
  void anAttackSequenceNamesItsClusterItsFirstPodAndItsOnlyUser(
      String secondActor, @Nullable String user) {
    String cluster = "arn:aws:eks:eu-west-1:123456789012:cluster/shop";
    ObjectNode event = Json.read(sample("guardduty"), ObjectNode.class);
    event.withObject("/detail").putObject("resource").put("resourceType", "AttackSequence");
    event
        .withObject("/detail/service/detection")
        .set(
            "sequence",
            Json.read(
                """
                {"actors": [{"user": {"name": "aiko", "type": "IAMUser"}}, %s],
                 "resources": [{"uid": "i-1"}, {"uid": "%s"},
                  {"uid": "u1", "name": "web", "data": {"kubernetesWorkload": {"namespace": "blog", "type": "DEPLOYMENTS"}}},
                  {"uid": "u2", "name": "miner", "data": {"kubernetesWorkload": {"namespace": "shop", "type": "PODS"}}}]}
                """
                    .formatted(secondActor, cluster),
                ObjectNode.class));

    Alert alert = alert("guardduty", event.toString());

    assertThat(alert.labels().get("userName")).isEqualTo(user);
    assertThat(alert.labels().get("userType")).isEqualTo(user == null ? null : "IAMUser");
    assertThat(alert.place().cluster()).isEqualTo(cluster);
    assertThat(alert.place().resources()).containsExactly("i-1", cluster, "u1", "u2");
    assertThat(alert.labels()).containsEntry("namespace", "shop").containsEntry("pod", "miner");
  }

  @ParameterizedTest
  @ValueSource(strings = {"The backup has failed", "{nightly} has failed", "[1] has failed"})
  void aMessageOfSnsMayBeAnyText(String text) {
    String post = Json.read(sample("sns"), ObjectNode.class).put("Message", text).toString();

    assertThat(alert("sns", post).summary()).isEqualTo(text);
  }

  @Test
  void aMappingReadsEachItemAndOneThatItCannotReadLosesNoOther() throws IOException {
    Integration siem =
        configured(
            folder,
            """
            source: generic, tokens: [env:T], mapping: { each: body.hits, name: body.rule, id: item.n,
              status: 'item.open ? "firing" : "resolved"', labels: { user: item.user, token: headers.authorization } }\
            """);
    AlertBatch batch =
        read(
            post(
                siem,
                Map.of("authorization", "secret"),
                """
                {"rule": "Travel", "hits": [{"n": 1, "open": true, "user": "${1+1}"}, {"open": true}, {"n": 3, "open": false}]}
                """));
    assertThat(batch.alerts())
        .extracting(Alert::status)
        .containsExactly(Alert.Status.FIRING, Alert.Status.RESOLVED);
    assertThat(batch.alerts().getFirst().labels())
        .isEqualTo(Map.of("alertname", "Travel", "user", "${1+1}"));
    assertThat(batch.unreadable()).singleElement().asString().contains("mapping/id");
  }

  @Test
  void aCloudEventMayFakeHeadersAndATopicMayCarryAnotherSource() throws IOException {
    assertThat(
            read(post(
                    plain("generic"),
                    Map.of(
                        "ce-specversion", "1.0", "ce-id", "1", "ce-source", "/s", "ce-type", "t"),
                    "{\"a\":1}"))
                .alerts()
                .getFirst())
        .extracting("name", "detail")
        .containsExactly("t", Map.of("a", 1L));
    String carried =
        Json.read(sample("sns"), ObjectNode.class).put("Message", sample("falco")).toString();
    assertThat(
            read(post(
                    configured(folder, "source: sns, content: falco, topics: ['" + TOPIC + "']"),
                    Map.of(),
                    carried))
                .alerts())
        .containsExactly(alert("falco", sample("falco")));
    assertThat(alert("sns", carried).labels()).containsEntry("topic", "alarms");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          source: generic | has no "tokens"
          source: sns | has no "topics"
          source: sns, topics: [] | is empty
          source: sns, topics: ["arn:aws:sns:a.example/:123456789012:x"] | is no ARN
          source: sqs, tokens: [env:T] | has no "queue"
          source: falco, tokens: [env:T], window: 0s | window
          source: falco, tokens: [env:T], topics: [] | has no key "topics"
          source: generic, signing-secrets: [env:T] | has no "header"
          source: grafana, signing-secrets: [env:T], signature: { signed: "{body}" } | does not fit
          """)
  void anIntegrationThatCannotWorkOrLetsAnybodyInIsRefused(String keys, String why)
      throws IOException {
    Loaded loaded = load(folder, keys);
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text(Locale.ENGLISH)).contains(why);
  }

  @Test
  void theIntegrationsOfTheManualCanBeUsedAsTheyStand() throws IOException {
    List<String> shown =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/operate/alert-sources.md")))
            .results()
            .map(found -> found.group(1))
            .toList();
    assertThat(shown).hasSizeGreaterThan(7);
    for (String yaml : shown) {
      Path file =
          Files.writeString(
              folder.resolve("tasuki.yml"),
              yaml
                  + "clusters: { prod-a: {} }\naccounts: { prod: { id: '123456789012', regions: [eu-west-1] } }");
      Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
      assertThat(loaded.configuration()).as(loaded.text(Locale.ENGLISH)).isPresent();
      Integration only = loaded.configuration().orElseThrow().alerts().firstEntry().getValue();
      String secret = only.name().equals("pulled") ? "QUEUE" : only.name().toUpperCase(Locale.ROOT);
      assertThat(
              new AlertsCheckup(
                      only,
                      Secrets.of(Map.of(secret + "_TOKEN", "x", secret + "_SECRET", "x")),
                      Locale.ENGLISH)
                  .look())
          .noneMatch(Diagnosis::wrong);
    }
  }

  @Test
  void theDoctorFindsAMappingThatDoesNotCompile() throws IOException {
    Integration wrong =
        configured(
            folder, "source: generic, tokens: [env:T], mapping: { name: bdoy.a, id: body.b }");
    assertThat(
            new AlertsCheckup(wrong, Secrets.of(Map.of("T", "x")), Locale.ENGLISH)
                .look()
                .getFirst()
                .line())
        .contains("bdoy");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis://:hunter2secret@cache:6379",
        "mysql -uroot -phunter2secret shop",
        "https://ci.example.com/job?access_token=hunter2secret"
      })
  void aSecretInALabelAnAnnotationOrTheLinkOfAnAlertIsMasked(String leak) {
    ObjectNode post = Json.read(sample("alertmanager"), ObjectNode.class);
    ObjectNode first =
        ((ObjectNode) post.at("/alerts/0"))
            .put("generatorURL", "https://admin:hunter2secret@prometheus.example.com/graph");
    first.withObjectProperty("labels").put("target", leak);
    first.withObjectProperty("annotations").put("summary", "cannot reach " + leak);

    Alert alert = alert("alertmanager", post.toString());

    assertThat(alert.toString())
        .contains("cannot reach", "prometheus.example.com")
        .doesNotContain("hunter2secret");
  }
}
