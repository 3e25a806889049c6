package dev.tasuki.activities.aws.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.catalogue.aws.DiagnoseAws;
import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Through the real SDK, with answers in the shapes of the API references. */
class DiagnoseAwsHandlerTest {
  private static final String NONE = "{}";

  @AutoClose private final QueuedAws aws = new QueuedAws();
  private final RecordingAttempt attempt = new RecordingAttempt(Calls.of("a", "b"));

  private static AwsResource database(String id, String error) {
    return new AwsResource(AwsResource.Type.RDS, id, "eu-west-1", "Deployment/api", error);
  }

  private DiagnoseAws.Output read(AwsResource... resources) {
    return new DiagnoseAwsHandler(aws.calls(), attempt)
        .read(new DiagnoseAws.Input(List.of(resources), Duration.ofHours(2)), attempt);
  }

  private String event(String name, String database, int minutesAgo, String more) {
    String record =
        "{'requestParameters':{'dBInstanceIdentifier':'%s'}%s}".formatted(database, more);
    return ("{'EventName':'%s','EventSource':'rds.amazonaws.com','ReadOnly':'false',"
            + "'Username':'taro','EventTime':%d,'CloudTrailEvent':'%s'}")
        .formatted(
            name,
            attempt.instant().minusSeconds(60L * minutesAgo).getEpochSecond(),
            record.replace("'", "\\'"));
  }

  private static String events(String... events) {
    return "{'Events':[" + String.join(",", events) + "]}";
  }

  private static String issue(String scope, String region) {
    return ("{'events':[{'arn':'arn:aws:health:1','service':'RDS','region':'%s','startTime':1795334000,"
            + "'eventTypeCode':'AWS_RDS_CONNECTIVITY_ISSUE','eventScopeCode':'%s'}]}")
        .formatted(region, scope);
  }

  @Test
  void aChangeIsTheCauseOnlyWhereErrorsPointAndALaterOneIsOnlyListed() {
    aws.then(200, NONE)
        .then(
            200,
            events(
                event("ModifyDBInstance", "reports", 1, ""),
                event("AddTagsToResource", "orders", 2, ""),
                event("DeleteDBInstance", "orders", 3, ",'errorCode':'AccessDenied'"),
                event("StopDBInstance", "orders-old", 4, ""),
                event("RebootDBInstance", "orders", 9, "")));
    DiagnoseAws.Output found = read(database("orders", "refused"), database("reports", ""));
    assertThat(found.causes()).containsExactly("orders");
    assertThat(found.complete()).isTrue();
    assertThat(found.details().causes())
        .singleElement()
        .satisfies(cause -> {
          assertThat(cause.object()).isEqualTo("orders");
          assertThat(cause.summary().english())
              .startsWith("taro called RebootDBInstance on orders");
          assertThat(cause.evidence())
              .extracting(Text::english)
              .containsExactly("An error of Deployment/api points at orders: \"refused\".");
        });
    assertThat(found.details().changes())
        .extracting(FindingDetails.Change::field)
        .containsExactly("ModifyDBInstance", "RebootDBInstance");
    assertThat(found.details().leads())
        .singleElement()
        .satisfies(lead -> assertThat(lead.english()).contains("reports"));
    assertThat(found.finding().english())
        .containsSubsequence("taro called RebootDBInstance on orders", "by time only", "reports")
        .doesNotContain("AddTags", "DeleteDB", "StopDB");
    assertThat(aws.asked()).filteredOn(one -> !one.contains("GetMetricData")).hasSize(2);
  }

  @Test
  void aListThatWasCutIsUnknownAndIsReadAtTwoRequestsASecond() {
    aws.then(200, NONE);
    for (int page = 0; page < 50; page++) {
      aws.then(200, "{'Events':[],'NextToken':'%d'}".formatted(page));
    }
    Instant began = attempt.instant();
    DiagnoseAws.Output found = read(database("orders", "refused"));
    assertThat(found.complete()).isFalse();
    assertThat(found.finding().english())
        .contains("not read to its end")
        .doesNotContain("no recent");
    assertThat(Duration.between(began, attempt.instant()))
        .isEqualTo(
            Duration.ofMillis(500)
                .multipliedBy(
                    aws.asked().stream().filter(one -> !one.contains("GetMetricData")).count()
                        - 2));
  }

  @Test
  void whatCouldNotBeCheckedIsNotReportedAsNone() {
    aws.thenError(400, "SubscriptionRequiredException", "no plan")
        .thenError(400, "AccessDeniedException", "no right");
    DiagnoseAws.Output found = read(database("orders", "refused"));
    assertThat(found.complete()).isFalse();
    assertThat(found.finding().english())
        .contains("AWS Health could not be checked", "CloudTrail could not be checked")
        .doesNotContain("no recent change", "no open issue");
    assertThat(found.details().unchecked())
        .extracting(Text::english)
        .contains("CloudTrail could not be checked (AccessDeniedException).");
  }

  @Test
  void anIssueOfTheAccountCountsOnlyForTheResourcesThatItLists() {
    aws.then(200, issue("ACCOUNT_SPECIFIC", "eu-west-1"))
        .then(
            200,
            "{'entities':[{'eventArn':'arn:aws:health:1','statusCode':'IMPAIRED',"
                + "'entityValue':'arn:aws:rds:eu-west-1:123456789012:db:orders'}]}")
        .then(200, NONE);
    assertThat(read(database("reports", "refused"), database("orders", "refused")).causes())
        .containsExactly("orders");
  }

  @Test
  void aPublicIssueCountsOnlyInItsRegion() {
    aws.then(200, issue("PUBLIC", "us-west-2")).then(200, NONE);
    assertThat(read(database("orders", "refused")).causes()).isEmpty();
    aws.then(200, issue("PUBLIC", "eu-west-1")).then(200, NONE);
    assertThat(read(database("orders", "refused")).causes()).containsExactly("orders");
  }

  @ParameterizedTest
  @CsvSource({"95,refused,true", "22,refused,false", "95,'',false"})
  void aMetricThatHasRisenIsACauseWhereErrorsPoint(int lately, String error, boolean cause) {
    StringBuilder times = new StringBuilder();
    StringBuilder values = new StringBuilder();
    for (int ago = 2; ago < 60; ago++) {
      times.append("<member>%s</member>".formatted(attempt.instant().minusSeconds(60L * ago)));
      values.append("<member>%d</member>".formatted((ago < 10 ? lately : 15) + ago % 4));
    }
    aws.then(200, NONE)
        .then(200, NONE)
        .then(
            200,
            "<R><GetMetricDataResult><MetricDataResults><member><Id>mCPUUtilization_orders</Id><StatusCode>Complete</StatusCode><Timestamps>%s</Timestamps><Values>%s</Values></member></MetricDataResults></GetMetricDataResult></R>"
                .formatted(times, values));

    DiagnoseAws.Output found = read(database("orders", error));

    assertThat(found.causes()).hasSize(cause ? 1 : 0);
    assertThat(found.finding().english().contains("CPUUtilization of orders rose from 17% to 97%"))
        .as(found.finding().english())
        .isEqualTo(lately > 90);
  }

  @Test
  void aCloudWatchThatGivesNoAnswerIsNamedAndFailsNothing() {
    aws.then(200, NONE).then(200, NONE).then(HttpExchange::close);

    assertThat(read(database("orders", "refused")).finding().english())
        .contains("CloudWatch could not be checked");
  }
}
