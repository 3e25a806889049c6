package dev.tasuki.runbook.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AlertFailureTest {
  private static final Path PAGE = Path.of("..", "docs", "reference", "failures.md");
  private static final String HEAD =
      """
      # Failures

      [Manual](../README.md) · [how alerts start runs](../operate/alerts.md)

      Use this page when you write a trigger that should match one kind of failure, whichever monitoring system reports it. For example, `when: alert.failure == "pod-crash-loop"` matches both Prometheus's alert KubePodCrashLooping and a Datadog monitor of CrashLoopBackOff.

      Tasuki recognizes the failure by the metric of a CloudWatch alarm, the query of a Datadog monitor, the label `reason`, or the words in an alerting rule's name. If it does not recognize a rule of your own, give the rule the label `tasuki_failure` with a value from the first column. The [index of runbooks](../runbooks/README.md) says which runbook each example starts.

      | `alert.failure` | meaning | for example |
      | --- | --- | --- |
      """;

  private static String of(String source, Map<String, String> labels) {
    return AlertFailure.of(source, labels).map(AlertFailure::word).orElse("");
  }

  @Test
  void eachExampleIsOfItsOwnFailure() {
    for (AlertFailure failure : AlertFailure.all()) {
      for (String example : failure.examples()) {
        int slash = example.lastIndexOf('/');
        String found =
            slash < 0
                ? of("alertmanager", Map.of("alertname", example))
                : of(
                    "cloudwatch",
                    Map.of(
                        "namespace",
                        example.substring(0, slash),
                        "metric",
                        example.substring(slash + 1)));
        assertThat(found).as(example).isEqualTo(failure.word());
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alertmanager | K8s pod crash-looping | team | a | pod-crash-loop
          alertmanager | KubeContainerWaiting | reason | ErrImagePull | image-pull
          alertmanager | ShopKilled | reason | OOMKilled | pod-out-of-memory
          alertmanager | ShopBroken | tasuki_failure | rollout-stuck | rollout-stuck
          alertmanager | KubeNodeNotReady | tasuki_failure | none | ''
          alertmanager | APIDown | team | a | ''
          alertmanager | RabbitmqNodeNotReady | team | a | ''
          cloudwatch | KubeNodeNotReady | metric | Orders | ''
          pagerduty | KubePodCrashLooping | team | a | ''
          datadog | [Kubernetes] Pod api-1 is OOMKilled on namespace shop | team | a | pod-out-of-memory
          datadog | [Kubernetes] Pod api-1 is OOMKilled on namespace shop | transition | No Data | ''
          datadog | Shop | query | max(last_10m):max:kubernetes_state.container.status_report.count.waiting{kube_namespace:shop,reason:crashloopbackoff} by {pod_name} >= 1 | pod-crash-loop
          datadog | Shop | query | max(last_10m):max:kubernetes_state.container.status_report.count.waiting{!reason:crashloopbackoff} by {pod_name} >= 1 | ''
          datadog | Shop | query | avg(last_5m):avg:kubernetes.cpu.usage.total{kube_deployment:coredns} > 9 | ''
          datadog | Shop | query | avg(last_5m):avg:aws.rds.free_storage_space{*} by {dbinstanceidentifier} < 9 | db-storage
          """)
  void aFailureIsKnownByWhatWasMeasuredOrByTheWordsOfItsRule(
      String source, String name, String label, String value, String failure) {
    assertThat(of(source, Map.of("alertname", name, label, value))).isEqualTo(failure);
  }

  @Test
  void theManualListsEachFailure() throws IOException {
    StringBuilder page = new StringBuilder(HEAD);
    for (AlertFailure failure : AlertFailure.all()) {
      page.append(
          "| `%s` | %s | %s |\n"
              .formatted(failure.word(), failure.means(), String.join(", ", failure.examples())));
    }
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE)
        .as("write it anew with -Dtasuki.write-docs=true")
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(page.toString());
  }
}
