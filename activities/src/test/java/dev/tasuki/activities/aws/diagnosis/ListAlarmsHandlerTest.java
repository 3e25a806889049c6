package dev.tasuki.activities.aws.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.catalogue.aws.ListAlarms;
import dev.tasuki.catalogue.aws.ListAlarms.Alarm;
import java.util.Collections;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Through the real SDK, with answers in the shape of the API reference. */
final class ListAlarmsHandlerTest {
  @AutoClose private final QueuedAws aws = new QueuedAws();

  private ListAlarms.Output read(String... alarms) {
    aws.then(
        200,
        "<DescribeAlarmsResponse><DescribeAlarmsResult><MetricAlarms>%s</MetricAlarms></DescribeAlarmsResult></DescribeAlarmsResponse>"
            .formatted(String.join("", alarms)));
    return list();
  }

  private ListAlarms.Output list() {
    return new ListAlarmsHandler(aws.calls())
        .read(new ListAlarms.Input(""), new RecordingAttempt(Calls.of("a", "b")));
  }

  private static String alarm(String name, String namespace, String dimension, String value) {
    return """
        <member><AlarmName>%s</AlarmName><Namespace>%s</Namespace><MetricName>M</MetricName><Dimensions>
        <member><Name>Stage</Name><Value>live</Value></member><member><Name>%s</Name><Value>%s</Value></member>
        </Dimensions></member>
        """
        .formatted(name, namespace, dimension, value);
  }

  @Test
  void eachAlarmNamesItsResourceAndTargetTrackingIsLeftOut() {
    ListAlarms.Output found =
        read(
            alarm("a", "AWS/ApiGateway", "ApiName", "pay"),
            alarm("b", "AWS/Usage", "Service", "EC2"),
            alarm("c", "AWS/Usage", "Service", "Step Functions"),
            alarm("d", "Shop", "QueueName", "orders"),
            "<member><AlarmName>math</AlarmName></member>",
            alarm("TargetTracking-low", "AWS/DynamoDB", "TableName", "carts"));

    assertThat(found.alarms())
        .containsExactly(
            new Alarm("a", "AWS/ApiGateway", "M", "pay"),
            new Alarm("b", "AWS/Usage", "M", "ec2"),
            new Alarm("c", "AWS/Usage", "M", "states"),
            new Alarm("d", "Shop", "M", ""),
            new Alarm("math", "", "", ""));
    assertThat(found.truncated()).isFalse();
    assertThat(aws.asked()).singleElement().asString().contains("StateValue=ALARM");
  }

  @Test
  void aCompositeAlarmIsAskedForAndListed() {
    aws.then(
        200,
        """
        <DescribeAlarmsResponse><DescribeAlarmsResult><MetricAlarms/>
        <CompositeAlarms><member><AlarmName>shop-down</AlarmName></member></CompositeAlarms>
        </DescribeAlarmsResult></DescribeAlarmsResponse>
        """);

    assertThat(list().alarms()).containsExactly(new Alarm("shop-down", "", "", ""));
    assertThat(aws.asked()).singleElement().asString().contains("=MetricAlarm", "=CompositeAlarm");
  }

  @Test
  void aListThatWasCutSaysSo() {
    ListAlarms.Output found =
        read(
            String.join(
                "", Collections.nCopies(2_001, "<member><AlarmName>a</AlarmName></member>")));

    assertThat(found.alarms()).hasSize(2_000);
    assertThat(found.truncated()).isTrue();
  }
}
