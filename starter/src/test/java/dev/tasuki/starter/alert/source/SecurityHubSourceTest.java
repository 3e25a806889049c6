package dev.tasuki.starter.alert.source;

import static dev.tasuki.starter.alert.source.SamplePosts.alert;
import static dev.tasuki.starter.alert.source.SamplePosts.sample;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Findings that follow the models of Security Hub and Inspector, and the schema of OCSF. */
final class SecurityHubSourceTest {
  private static final String DIGEST =
      "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
  private static final String ASFF = sample("securityhub");

  private static String event(String source, String type, String detail) {
    return Json.read(ASFF, ObjectNode.class)
        .put("source", source)
        .put("detail-type", type)
        .set("detail", Json.read(detail.replace("DIGEST", DIGEST), ObjectNode.class))
        .toString();
  }

  @Test
  void everyFormOfAFindingNamesTheSameImage() {
    String inspector =
        """
        {"status": "ACTIVE", "severity": "CRITICAL", "exploitAvailable": "YES", "packageVulnerabilityDetails": {"vulnerabilityId": "CVE-2021-44228"},
         "resources": [{"details": {"awsEcrContainerImage": {"repositoryName": "shop/api", "imageHash": "DIGEST"}}}]}
        """;
    String ocsf =
        """
        {"findings": [{"class_name": "Vulnerability Finding", "status": "New", "severity": "Critical", "cloud": {"account": {"uid": "123456789012"}},
          "finding_info": {"uid": "f-1", "title": "log4j-core", "created_time": 1795348680000},
          "vulnerabilities": [{"cve": {"uid": "CVE-2021-44228"}, "is_exploit_available": true}],
          "resources": [{"uid": "arn:aws:ecr:eu-west-1:123456789012:repository/shop/api/DIGEST"}]}]}
        """;
    assertThat(
            List.of(
                alert("securityhub", ASFF),
                alert("sqs", ASFF),
                alert("securityhub", event("aws.securityhub", "Findings Imported V2", ocsf)),
                alert("eventbridge", event("aws.inspector2", "Inspector2 Finding", inspector))))
        .allSatisfy(alert ->
            assertThat(alert.labels())
                .containsAllEntriesOf(
                    Map.of(
                        "vulnerableImage",
                        "shop/api@" + DIGEST,
                        "vulnerability",
                        "CVE-2021-44228",
                        "exploitAvailable",
                        "true",
                        "findingSeverity",
                        "critical",
                        "findingState",
                        "open")));
  }

  @ParameterizedTest
  @CsvSource({
    "11:58:01Z, 12:30:00Z, FIRING",
    "NEW, NOTIFIED, FIRING",
    "NEW, SUPPRESSED, RESOLVED",
    "ACTIVE, ARCHIVED, RESOLVED"
  })
  void anUpdateIsTheSameAlertInTheRegionOfTheFinding(
      String before, String after, Alert.Status status) {
    Alert update =
        alert("securityhub", ASFF.replace(before, after).replace("5d0c3a52", "00000000"));
    assertThat(update.identity()).isEqualTo(alert("securityhub", ASFF).identity());
    assertThat(update.status()).isEqualTo(status);
    assertThat(update.place().region()).isEqualTo("ap-northeast-1");
  }

  @Test
  void aVulnerabilityIsAnAdvisoryAndAnAttackAThreat() {
    assertThat(alert("securityhub", ASFF).asSeenByTriggers()).containsEntry("meaning", "advisory");
    assertThat(
            alert("securityhub", ASFF.replace("Software and Configuration Checks", "TTPs"))
                .asSeenByTriggers())
        .containsEntry("meaning", "threat");
  }

  @Test
  void anIntegrationOfEventBridgeKeepsItsReleasedFields() {
    assertThat(alert("eventbridge", ASFF).asSeenByTriggers())
        .containsEntry("source", "eventbridge")
        .containsEntry("name", "Security Hub Findings - Imported")
        .containsEntry("severity", "medium");
  }

  @Test
  void anEventWithoutFindingsIsRefused() {
    assertThatThrownBy(() ->
            alert("securityhub", event("aws.securityhub", "Security Hub Insight Results", "{}")))
        .hasMessageContaining("/detail/findings");
  }
}
