package dev.tasuki.activities.aws.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.shipped.BundledHandlers;
import dev.tasuki.bundled.ListAlarms;
import dev.tasuki.bundled.ListAlarms.Alarm;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.values.json.Json;
import java.util.Collections;
import java.util.Set;
import java.util.TreeMap;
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
    HandlerList handlers = new HandlerList(BundledHandlers.on(aws.calls()), Set.of());
    return Json.convert(output(handlers.find("aws.alarms").orElseThrow()), ListAlarms.Output.class);
  }

  private static <I extends Record> Object output(ActionHandler<I, ?> handler) {
    I input = Inputs.decode(handler.contract(), new TreeMap<>());
    return handler.act(input, new RecordingAttempt(Calls.of("a", "b"))).output();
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
            "<member><AlarmName>math</AlarmName><Threshold>1.0E10</Threshold><StateUpdatedTimestamp>2026-11-22T10:30:00.123Z</StateUpdatedTimestamp></member>",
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
