package dev.tasuki.starter.alert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code tasuki alerts coverage}, for an account with two clusters. */
final class AlertCoverageIT {
  private static final String CONFIGURATION =
      """
      shipped: [pod-crashloop-recover, mesh-traffic-recover, workload-diagnose, cluster-diagnose, db-failover,
                lambda-failure-recover, compromised-node-isolate, compromised-workload-quarantine,
                incident-initial-response]
      accounts:
        prod: { id: "111111111111", owner: "@sre", regions: [eu-west-1] }
        watch: { id: "222222222222", owner: "@sre", regions: [eu-west-1] }
      clusters: { prod-a: { account: prod, owner: "@sre" }, prod-b: { account: prod, owner: "@sre" } }
      people: { members: { a: {}, b: {}, c: {} }, groups: { "@sre": [a, b, c], "@platform-sre": [a], "@csirt": [a] } }
      alerts:
        main: { source: alertmanager, tokens: [env:T], targets: [prod-a, prod-b] }
        events: { source: eventbridge, tokens: [env:T], targets: [prod-a, prod-b, prod] }
        falco: { source: falco, tokens: [env:T], targets: [prod-a] }
      """;

  private static final String HELM_OUTPUT =
      """
      kind: Service
      ---
      kind: PrometheusRule
      spec:
        groups:
          - name: shop
            rules:
              - { record: "pod:restarts:rate", expr: "sum by (namespace, pod) (rate(kube_pod_container_status_restarts_total[5m]))" }
              - { alert: PodRestartsOften, expr: "pod:restarts:rate > 0" }
              - { alert: IstioHigh5xxErrorRate, expr: "sum(rate(istio_requests_total[5m])) > 1" }
              - { alert: SlowDisk, expr: "node_disk_io_now > 9" }
              - { alert: FewOrders, expr: "sum(orders_total) < 1" }
      """;

  @TempDir private Path folder;

  private String coverage(String rules, String labels, int code) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int ended =
        new AlertCoverageApplication(new PrintStream(out, true, UTF_8), Locale.ENGLISH)
            .run(
                Files.writeString(folder.resolve("tasuki.yml"), CONFIGURATION).toString(),
                "",
                "text",
                labels,
                Files.writeString(folder.resolve("rules"), rules).toString());
    assertThat(ended).as(out.toString(UTF_8)).isEqualTo(code);
    return out.toString(UTF_8);
  }

  @Test
  void eachRuleSaysWhatItStartsOrWhichLabelItLacks() throws IOException {
    assertThat(coverage(HELM_OUTPUT, "{\"cluster\": \"prod-b\"}", 0))
        .contains(
            "pod-crashloop-recover (propose) namespace=my-namespace workload=Pod/my-pod",
            "mesh-traffic-recover needs the label \"namespace\"",
            "cluster-diagnose (diagnose) node=10.0.1.17",
            "FewOrders (medium): starts nothing",
            "The labels of orders_total are not known");
    assertThat(coverage(HELM_OUTPUT, "{}", 0))
        .contains("pod-crashloop-recover needs the label \"cluster\"", "external_labels");
  }

  @Test
  void aCriticalAlertCountsAsDiagnosedOnlyIfItNamesWhatToDiagnose() throws IOException {
    String rules =
        """
        groups:
          - rules:
              - { alert: KubeOfWorkload, expr: "kube_deployment_spec_paused > 0", labels: { severity: critical } }
              - { alert: KubeOfPod, expr: "sum by (pod) (rejects_total) > 0", labels: { severity: critical } }
              - { alert: KubeOfNothing, expr: "sum(rejects_total) > 0", labels: { severity: critical } }
        """;

    assertThat(coverage(rules, "{\"cluster\": \"prod-a\"}", 0))
        .contains(
            "KubeOfWorkload (critical): starts a diagnosis",
            "KubeOfPod (critical): starts a diagnosis",
            "cluster-diagnose (diagnose) workload=Pod/my-pod",
            "KubeOfNothing (critical): starts the first response");
  }

  @Test
  void anAlarmIsOfEachOfItsMetricsInTheirOwnAccount() throws IOException {
    String alarms =
        """
        {"MetricAlarms": [
          {"AlarmName": "rate", "AlarmArn": "arn:aws:cloudwatch:eu-west-1:222222222222:alarm:rate", "Metrics": [
            {"Id": "e", "Expression": "b / a"},
            {"Id": "a", "AccountId": "111111111111", "MetricStat": {"Metric": {"Namespace": "AWS/Lambda", "MetricName": "Invocations",
              "Dimensions": [{"Name": "FunctionName", "Value": "pay"}]}}},
            {"Id": "b", "AccountId": "111111111111", "MetricStat": {"Metric": {"Namespace": "AWS/Lambda", "MetricName": "Errors",
              "Dimensions": [{"Name": "FunctionName", "Value": "pay"}]}}}]},
          {"AlarmName": "any", "AlarmArn": "arn:aws:cloudwatch:eu-west-1:111111111111:alarm:any", "Metrics": [
            {"Id": "q", "Expression": "SELECT AVG(WriteLatency) FROM \\"AWS/RDS\\" GROUP BY DBClusterIdentifier ORDER BY AVG() DESC"}]}]}
        """;

    assertThat(coverage(alarms, "{}", 0))
        .contains("lambda-failure-recover (propose) name=pay", "database=my-dbclusteridentifier");
  }

  @Test
  void anInstanceWithoutTagsIsLookedForInEachClusterOfItsAccount() throws IOException {
    assertThat(
            coverage(
                    "Backdoor:EC2/Spambot\n",
                    "{\"account\": \"111111111111\", \"region\": \"eu-west-1\"}",
                    0)
                .lines())
        .filteredOn(line -> line.contains("compromised-node-isolate (propose)"))
        .hasSize(2);
  }

  @Test
  void aRuleOfFalcoIsAboutItsPod() throws IOException {
    assertThat(
            coverage(
                "- { rule: Odd write, priority: WARNING, condition: open_write and container, output: x }",
                "{}",
                0))
        .contains("compromised-workload-quarantine (propose) namespace=my-namespace pod=my-pod");
  }

  @Test
  void whatCannotBeReadIsNotReportedAsCovered() throws IOException {
    assertThat(coverage("{{- if .Values.on }}\ngroups: [", "{}", 1)).contains("helm template");
    assertThat(coverage("kind: Service", "{}", 1)).contains("has no Prometheus rules");
    assertThat(coverage("groups: [{ rules: [{ alert: A, expr: 'sum(' }] }]", "{}", 1))
        .contains("not valid PromQL");
  }
}
