package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.diagnosis.DiagnoseLoadBalancerHandler;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Through the real SDK; reasons and descriptions are those of the user guide of Elastic Load
 * Balancing.
 */
final class DiagnoseLoadBalancerIT {
  private static final String ARN = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:";
  private static final String GROUP = "app_shop_50dc_targetgroup_api_73e2";
  private static final String HEALTHY = "TargetHealth: { State: healthy }";
  private static final String ANOMALOUS = HEALTHY + ", AnomalyDetection: { Result: anomalous }";

  private AccountUnderTest account;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    account = new AccountUnderTest(folder, AccountUnderTest.ROLES);
    account.aws.play(
        """
        answers:
          - operation: elbv2:DescribeLoadBalancers
            when: { Names: [shop] }
            answer:
              LoadBalancers:
                - { LoadBalancerArn: "%1$sloadbalancer/app/shop/50dc", LoadBalancerName: shop, Type: application, State: { Code: active } }
          - operation: elbv2:DescribeTargetGroups
            answer:
              TargetGroups:
                - { TargetGroupArn: "%1$stargetgroup/api/73e2", TargetGroupName: api, Protocol: HTTP, HealthCheckProtocol: HTTP,
                    HealthCheckPath: /healthz, HealthCheckTimeoutSeconds: 5, Matcher: { HttpCode: "200" } }
          - { operation: "elbv2:DescribeTags", answer: {} }
        """
            .formatted(ARN));
    account.aws.play(FakeMetrics.answer());
  }

  @AfterEach
  void stop() {
    account.close();
  }

  private DiagnoseLoadBalancer.Output read(String... targets) {
    List<String> described =
        IntStream.range(0, targets.length)
            .mapToObj(i ->
                "{ Target: { Id: i-%d, Port: 8080 }, HealthCheckPort: '8080', %s }"
                    .formatted(i, targets[i]))
            .toList();
    account.aws.play(
        "answers: [{ operation: 'elbv2:DescribeTargetHealth', answer: { TargetHealthDescriptions: %s } }]"
            .formatted(described));
    return new DiagnoseLoadBalancerHandler(account.calls, InstantSource.fixed(FakeMetrics.NOW))
        .read(
            new DiagnoseLoadBalancer.Input("app/shop/50dc", "targetgroup/api/73e2", 1, ""),
            account.step());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "unhealthy | Target.ResponseCodeMismatch | Health checks failed with these codes: [404] | HEALTH_CHECK_STATUS | asks for /healthz and expects 200",
        "unhealthy | Target.Timeout | Request timed out | HEALTH_CHECK_TIMEOUT | reach port 8080",
        "unhealthy | Target.FailedHealthChecks | Health checks failed | HEALTH_CHECK_FAILS | accepts HTTP on port 8080",
        "unused | Target.InvalidState | Target is in the stopped state | TARGETS_UNUSED | Start the instance"
      })
  void eachReasonOfAnUnhealthyTargetHasItsAdvice(
      String state, String reason, String description, Kind kind, String advice) {
    DiagnoseLoadBalancer.Output found =
        read(
            HEALTHY,
            "TargetHealth: { State: %s, Reason: %s, Description: '%s' }"
                .formatted(state, reason, description));
    assertThat(found.causes()).containsExactly(kind);
    assertThat(found.finding().english()).contains("1 of 2 targets of api", description, advice);
    FindingDetails.Cause cause = found.details().causes().getFirst();
    assertThat(cause.object()).isEqualTo("api");
    assertThat(cause.summary().english()).contains(description).doesNotContain(advice);
    assertThat(cause.advice().english()).contains(advice);
    assertThat(found.outliers()).isEmpty();
  }

  @Test
  void aGroupWhoseTargetsAllDrainExplainsThe503() {
    account.aws.play(
        FakeMetrics.answer(
            "mHTTPCode_ELB_5XX_Count_app_shop_50dc 900",
            "mHTTPCode_ELB_503_Count_app_shop_50dc 900"));
    DiagnoseLoadBalancer.Output found =
        read("TargetHealth: { State: draining, Reason: Target.DeregistrationInProgress }");
    assertThat(found.causes()).containsExactly(Kind.NO_TARGETS, Kind.BALANCER_ERRORS);
    assertThat(found.finding().english()).contains("1 draining", "900 responses with 503");
  }

  @Test
  void anAnomalousTargetIsOfferedOnlyIfTheGroupCanSpareIt() {
    account.aws.play(
        FakeMetrics.answer(
            "mRequestCount_" + GROUP + " 1000", "mHTTPCode_Target_5XX_Count_" + GROUP + " 310"));
    DiagnoseLoadBalancer.Output found = read(HEALTHY, HEALTHY, ANOMALOUS);
    assertThat(found.causes()).containsExactly(Kind.OUTLIERS, Kind.TARGET_ERRORS);
    assertThat(found.outliers()).containsExactly(new DiagnoseLoadBalancer.Target("i-2", 8080));
    assertThat(found.errorPercent()).isEqualTo(31.0);
    assertThat(read(HEALTHY, HEALTHY, ANOMALOUS, ANOMALOUS).outliers()).isEmpty();
  }

  @Test
  void targetsOfKubernetesAreLeftToTheDiagnosisOfTheirNamespace() {
    account.aws.play(
        """
        answers:
          - operation: elbv2:DescribeTags
            answer:
              TagDescriptions:
                - ResourceArn: %stargetgroup/api/73e2
                  Tags:
                    - { Key: elbv2.k8s.aws/cluster, Value: prod-a }
                    - { Key: ingress.k8s.aws/resource, Value: "shop/web-api:80" }
        """
            .formatted(ARN));
    DiagnoseLoadBalancer.Output found = read(HEALTHY, HEALTHY, ANOMALOUS);
    assertThat(found.outliers()).isEmpty();
    assertThat(found.finding().english()).contains("cluster prod-a", "namespace=shop");
  }

  @Test
  void withoutTagsAndMetricsNothingIsOfferedAndNoRateIsClaimed() {
    account.aws.play(
        "faults: [{ operation: 'elbv2:DescribeTags', fault: denied }, { operation: 'cloudwatch:*', fault: denied }]");
    DiagnoseLoadBalancer.Output found = read(HEALTHY, HEALTHY, ANOMALOUS);
    assertThat(found.outliers()).isEmpty();
    assertThat(found.measured()).isFalse();
    assertThat(found.finding().english())
        .contains("DescribeTags could not be checked", "error rate is not known");
  }
}
