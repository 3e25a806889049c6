package dev.tasuki.starter.alert.source;

import static dev.tasuki.starter.alert.source.SamplePosts.alert;
import static dev.tasuki.starter.alert.source.SamplePosts.sample;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events of Config, Cost Anomaly Detection and EKS, in the shapes that AWS documents. */
final class AwsEventsTest {
  private static final String COMPLIANCE =
      """
      {"messageType": "ComplianceChangeNotification", "awsAccountId": "222222222222",
       "awsRegion": "ap-northeast-1", "configRuleName": "no-open-ssh",
       "resourceType": "AWS::EC2::SecurityGroup", "resourceId": "sg-1",
       "newEvaluationResult": {"complianceType": "NON_COMPLIANT", "annotation": null,
                               "resultRecordedTime": "2026-11-22T11:58:00.250Z"}}
      """;
  private static final String ANOMALY =
      """
      {"accountId": "123456789012", "anomalyId": "a-1", "dimensionalValue": "Amazon EC2",
       "monitorArn": "arn:aws:ce::123456789012:anomalymonitor/m-1", "impact": {"totalImpact": 420.5},
       "anomalyDetailsLink": "https://console.aws.amazon.com/cost-management/home#/a-1"}
      """;

  private static Alert event(String source, String type, String id, String detail) {
    ObjectNode event = Json.read(sample("eventbridge"), ObjectNode.class);
    event.put("source", source).put("detail-type", type).put("id", id);
    event.putArray("resources").add("shop/web");
    event.set("detail", Json.read(detail, ObjectNode.class));
    return alert("eventbridge", event.toString());
  }

  private static Alert published(String message) {
    return alert(
        "sns", Json.read(sample("sns"), ObjectNode.class).put("Message", message).toString());
  }

  @Test
  void aBrokenRuleIsTheSameOnEachWayAndInTheAccountOfItsResource() {
    Alert alert = event("aws.config", "Config Rules Compliance Change", "1", COMPLIANCE);

    assertThat(List.of(published(COMPLIANCE), alert("sqs", COMPLIANCE))).containsOnly(alert);
    assertThat(alert.status()).isEqualTo(Alert.Status.FIRING);
    assertThat(alert.place())
        .extracting("account", "region")
        .containsExactly("222222222222", "ap-northeast-1");
    assertThat(alert.labels())
        .containsEntry("rule", "no-open-ssh")
        .containsEntry("resourceId", "sg-1");
  }

  @ParameterizedTest
  @CsvSource({
    "NON_COMPLIANT, COMPLIANT, RESOLVED, true",
    "NON_COMPLIANT, NOT_APPLICABLE, RESOLVED, true",
    "NON_COMPLIANT, INSUFFICIENT_DATA, IGNORED, true",
    "sg-1, sg-2, FIRING, false",
    "no-open-ssh, no-open-rdp, FIRING, false"
  })
  void onlyABrokenRuleFires(String from, String to, Alert.Status status, boolean same) {
    Alert changed = published(COMPLIANCE.replace(from, to));

    assertThat(changed.status()).isEqualTo(status);
    assertThat(changed.identity().equals(published(COMPLIANCE).identity())).isEqualTo(same);
  }

  @Test
  void aRuleThatIsBrokenAgainIsANewFailure() {
    assertThat(published(COMPLIANCE.replace("11:58", "11:59")).episodes())
        .doesNotContainAnyElementsOf(published(COMPLIANCE).episodes());
  }

  @Test
  void anAnomalyIsOneFailureOnEachWayWhileItGrows() {
    Alert alert = published(ANOMALY);
    Alert grown =
        event(
            "aws.ce",
            "Anomaly Detected",
            "2",
            ANOMALY.replace("420.5", "900").replace("dimensional", "dimension"));

    assertThat(List.of(grown, alert("sqs", ANOMALY)))
        .usingRecursiveFieldByFieldElementComparatorOnFields(
            "source", "identity", "episodes", "labels", "link")
        .containsOnly(alert);
    assertThat(alert.name()).isEqualTo("Anomaly Detected");
    assertThat(alert.summary()).isEqualTo("Amazon EC2 +420.5 USD");
    assertThat(grown.summary()).isEqualTo("Amazon EC2 +900 USD");
  }

  @Test
  void aPodThatFargateWillEndIsNamedWithItsCluster() {
    Alert alert =
        event(
            "aws.eks",
            "EKS Fargate Pod Scheduled Termination",
            "1",
            """
            {"clusterName": "shop", "podName": "web-1", "podNamespace": "front",
             "evictErrorMessage": "Its budget allows no eviction"}
            """);

    assertThat(alert.place().cluster())
        .isEqualTo("arn:aws:eks:eu-west-1:123456789012:cluster/shop");
    assertThat(alert.labels()).containsEntry("namespace", "front").containsEntry("pod", "web-1");
    assertThat(alert.summary()).isEqualTo("Its budget allows no eviction");
  }

  @Test
  void copiesOfAnEventOfEksAreOneFailure() {
    String type = "EKS Managed Update Failed";
    String first = event("aws.eks", type, "1", "{\"eventId\": \"e\"}").identity();

    assertThat(event("aws.eks", type, "2", "{\"eventId\": \"e\"}").identity()).isEqualTo(first);
    assertThat(event("aws.eks", type, "1", "{\"eventId\": \"f\"}").identity()).isNotEqualTo(first);
  }

  @Test
  void eachContributorOfAnAlarmIsAnAlertOfItsOwn() {
    String event =
        SamplePosts.sample("cloudwatch")
            .replace("Alarm State", "Alarm Contributor State")
            .replace(
                "\"alarmName\"",
                "\"alarmContributor\": {\"id\": \"a1\", \"attributes\": {\"Role\": \"WRITER\"}}, \"alarmName\"");
    Alert first = SamplePosts.alert("eventbridge", event);
    Alert other =
        SamplePosts.alert(
            "eventbridge", event.replace("\"a1\"", "\"b2\"").replace("\"ALARM\"", "\"OK\""));

    assertThat(first.labels()).containsEntry("Role", "WRITER");
    assertThat(other.identity()).isNotEqualTo(first.identity());
    assertThat(other.status()).isEqualTo(Alert.Status.RESOLVED);
  }

  @Test
  void aMutedAlarmIsIgnored() {
    String event =
        SamplePosts.sample("cloudwatch")
            .replace(
                "\"alarmName\"",
                "\"muteDetail\": {\"mutedByArn\": \"arn:aws:cloudwatch:eu-west-1:123456789012:alarm-mute-rule:night\"}, \"alarmName\"");

    assertThat(SamplePosts.alert("eventbridge", event).status()).isEqualTo(Alert.Status.IGNORED);
  }

  @Test
  void eachEntityOfAHealthEventIsAPartThatHasARunOfItsOwn() {
    ObjectNode event = Json.read(SamplePosts.sample("health"), ObjectNode.class);
    event.withArray("/detail/affectedEntities").addObject().put("entityValue", "i-0ffe");
    Alert second = SamplePosts.alert("health", event.toString()).views().getLast();

    assertThat(second.labels()).containsEntry("entity", "i-0ffe");
    assertThat(second.partIn(Map.of("node", "i-0ffe"))).contains("i-0ffe");
    assertThat(second.partIn(Map.of("region", "eu-west-1"))).isEmpty();
  }

  @Test
  void theTagsOfAnInstanceNameItsCluster() {
    ObjectNode event = Json.read(SamplePosts.sample("guardduty"), ObjectNode.class);
    event
        .withObject("/detail")
        .putObject("resource")
        .putObject("instanceDetails")
        .putArray("tags")
        .addObject()
        .put("key", "kubernetes.io/cluster/blue")
        .put("value", "owned");

    assertThat(SamplePosts.alert("guardduty", event.toString()).place().cluster())
        .endsWith(":cluster/blue");
  }

  @ParameterizedTest
  @CsvSource({
    "guardduty, /detail/resource/accessKeyDetails, accessKeyId, accessKeyId, AKIAIOSFODNN7EXAMPLE",
    "guardduty, /detail/resource/accessKeyDetails, accessKeyId, accessKeyId, ASIAIOSFODNN7EXAMPLE",
    "health, /detail/affectedEntities/0, entityValue, entity, AKIAIOSFODNN7EXAMPLE"
  })
  void theIdOfALeakedKeyReachesTheTriggers(
      String source, String parent, String field, String label, String id) {
    ObjectNode event = Json.read(sample(source), ObjectNode.class);
    event.withObject(parent).put(field, id);
    Alert alert = alert("eventbridge", event.toString());
    assertThat(alert.labels()).containsEntry(label, id);
    assertThat(Json.write(alert.detail())).contains(id);
  }
}
