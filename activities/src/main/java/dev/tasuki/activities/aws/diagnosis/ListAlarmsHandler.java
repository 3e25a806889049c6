package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.aws.ListAlarms.Alarm;
import dev.tasuki.catalogue.aws.ListAlarms.Input;
import dev.tasuki.catalogue.aws.ListAlarms.Output;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the alarms that fire, and finds each one's resource among its dimensions. */
public record ListAlarmsHandler(AwsCalls aws) implements ReadingHandler<Input, Output> {
  private static final int MOST = 2_000;
  private static final String USAGE = "AWS/Usage";

  /** By namespace, a pattern for the dimension that names the resource. */
  private static final Map<String, String> DIMENSIONS =
      Map.of(
          "AWS/ApiGateway",
          "ApiName|ApiId",
          "AWS/DynamoDB",
          "TableName",
          "AWS/ElastiCache",
          "CacheClusterId",
          "AWS/Events",
          "RuleName",
          "AWS/Lambda",
          "FunctionName",
          "AWS/SQS",
          "QueueName",
          "AWS/WAFV2",
          "WebACL",
          USAGE,
          "Service");

  /** The services whose code in Service Quotas is not their name in lower case. */
  private static final Map<String, String> QUOTA_CODES =
      Map.of(
          "CloudWatch", "monitoring",
          "EC2 Auto Scaling", "autoscaling",
          "EFS", "elasticfilesystem",
          "EMR", "elasticmapreduce",
          "EMR Serverless", "emr-serverless",
          "EventBridge", "events",
          "Prometheus", "aps",
          "Step Functions", "states");

  @Override
  public Output read(Input input, Attempt attempt) {
    AwsCall firing =
        AwsCall.of(
            "cloudwatch",
            "DescribeAlarms",
            Map.of("stateValue", "ALARM", "alarmTypes", List.of("MetricAlarm", "CompositeAlarm")));
    AwsAnswer answer = aws.readAll(attempt, firing.inRegion(input.region()), MOST);
    List<Alarm> alarms =
        Stream.of("metricAlarms", "compositeAlarms")
            .flatMap(type -> answer.items(type).stream())
            .filter(alarm -> !alarm.text("alarmName").startsWith("TargetTracking-"))
            .map(
                alarm ->
                    new Alarm(
                        alarm.text("alarmName"),
                        alarm.text("namespace"),
                        alarm.text("metricName"),
                        resource(alarm)))
            .toList();
    return new Output(
        alarms.stream().limit(MOST).toList(),
        answer.bool(JoinedPages.TRUNCATED) || alarms.size() > MOST);
  }

  private static String resource(AwsAnswer alarm) {
    String namespace = alarm.text("namespace");
    String value =
        alarm.items("dimensions").stream()
            .filter(
                dimension -> dimension.text("name").matches(DIMENSIONS.getOrDefault(namespace, "")))
            .map(dimension -> dimension.text("value"))
            .findFirst()
            .orElse("");
    return namespace.equals(USAGE)
        ? QUOTA_CODES.getOrDefault(value, value.toLowerCase(Locale.ROOT).replace(" ", ""))
        : value;
  }
}
