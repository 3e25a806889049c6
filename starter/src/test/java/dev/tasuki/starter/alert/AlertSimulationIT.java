package dev.tasuki.starter.alert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which target an alert names, and what {@code tasuki alerts test} says of it. */
final class AlertSimulationIT {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          guardduty | cluster | alert.cluster | prod-a, shop | - | - | would start on prod-a (diagnose)
          guardduty | cluster | alert.labels.cluster | prod-a, shop | - | - | would start on prod-a
          guardduty | cluster | alert.cluster | prod-a, prod-b | eu-west-1 | us-east-1 | would start on prod-b
          guardduty | cluster | alert.cluster | prod-a | 123456789012 | 222222222222 | may not name "shop"
          guardduty | cluster | alert.labels.cluster | shop | 123456789012 | 333333333333 | target-unknown
          guardduty | cluster | alert.account | prod-a | shop | other | target-unknown
          guardduty | account | alert.account | prod | - | - | would start on prod (
          eventbridge | account | alert.resources[0] | prod | - | - | would start on prod (
          health | cluster | alert.account | prod-a | - | - | would start on prod-a
          health | cluster | alert.cluster | prod-a | - | - | target-unknown
          falco | cluster | alert.cluster | prod-b | - | - | would start on prod-b
          falco | cluster | alert.cluster | prod-a, prod-b | - | - | target-unknown
          datadog | cluster | alert.cluster | shop | monitor, | account:123456789012, | fits several targets (prod-a, prod-b)
          datadog | cluster | alert.labels.zone | shop | - | - | has no label "zone"
          pagerduty | cluster | alert.cluster | prod-a, prod-b | - | - | would start on prod-b
          pagerduty | account | alert.account | prod, test | - | - | would start on prod (
          grafana | cluster | alert.cluster | prod-a | - | - | node-replace, trigger 1: would start on prod-a
          """)
  void eachTriggerSaysWhereItWouldStartOrWhyNot(
      String source,
      String kind,
      String target,
      String allowed,
      String from,
      String to,
      String said,
      @TempDir Path folder)
      throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("runbooks")).resolve("look.yaml"),
        runbook(kind, source, target));
    Files.writeString(
        Files.createDirectory(folder.resolve("services")).resolve("all.yaml"),
        "metadata: { name: checkout, annotations: { tasuki/cluster: 'arn:aws:eks:us-east-1:123456789012:cluster/shop' } }");
    Path file = Files.writeString(folder.resolve("tasuki.yml"), configuration(source, allowed));
    assertThat(ConfigurationReader.read(file, new TreeMap<>()).text(Locale.ENGLISH))
        .doesNotContain("error");
    Path post =
        Files.writeString(
            folder.resolve("post"),
            Files.readString(Path.of("../docs/examples/alerts", source + ".json"))
                .replace(from, to));
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int code =
        new AlertSimulationApplication(new PrintStream(out, true, UTF_8), Locale.ENGLISH)
            .run(post.toString(), file.toString(), source, "in", "text");

    assertThat(out.toString(UTF_8))
        .contains(
            said,
            "this condition is false: alert.name",
            "look, trigger 3: starts nothing (no-match)");
    assertThat(code).isEqualTo(said.contains("would start") ? 0 : 1);
  }

  private static String runbook(String kind, String source, String target) {
    return """
    runbook: look
    title: Look
    category: node
    owner: "@sre"
    target: %s
    triggers:
      - { source: %s, target: "${%s}", start: execute }
      - { source: %2$s, target: prod-a, when: 'alert.name == "Other"' }
      - { source: %2$s, target: prod-a, when: 'alert.labels.team == "a"' }
    steps:
      - finish: { outcome: done, message: Looked. }
    """
        .formatted(kind, source, target);
  }

  private static String configuration(String source, String allowed) {
    return """
    runbooks: [runbooks]
    shipped: [node-replace]
    accounts:
      prod: { id: "123456789012", regions: [eu-west-1] }
      test: { id: "222222222222", regions: [eu-west-1] }
    clusters:
      prod-a: { account: prod, eks-name: shop, owner: "@sre" }
      prod-b: { account: prod, eks-name: shop, region: us-east-1, owner: "@sre" }
      shop: { account: test, owner: "@sre" }
    people: { members: { a: {}, b: {}, c: {} }, groups: { "@sre": [a, b, c], "@platform-sre": [a] } }
    systems: { services: { kind: service-files, folder: services } }
    alerts:
      in: { source: %s, tokens: [env:T], targets: [%s] }
    """
        .formatted(source, allowed);
  }
}
