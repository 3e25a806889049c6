package dev.tasuki.bundled;

import static dev.tasuki.bundled.AwsFields.items;
import static dev.tasuki.bundled.AwsFields.text;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Read;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the CloudWatch alarms that fire, and finds each one's resource among its dimensions. */
@Action(
    name = "aws.alarms",
    summary = "Lists the CloudWatch alarms that fire, each with the resource that it is about.",
    target = Action.Target.ACCOUNT,
    timeout = "20s",
    requestTimeout = "15s",
    iam = "cloudwatch:DescribeAlarms",
    manual =
        "aws cloudwatch describe-alarms --state-value ALARM --alarm-types MetricAlarm CompositeAlarm")
public final class ListAlarms implements Read<ListAlarms.Input, ListAlarms.Output> {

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

  public record Input(
      @Field(
              value = "The region; left out, the target's.",
              example = "eu-west-1",
              defaultValue = "",
              pattern = "([a-z]{2}(-[a-z]+)+-[0-9])?")
          String region) {}

  public record Output(
      @Field(
              value =
                  "The alarms, without those of target tracking, which fire whenever there is little to do.",
              example =
                  "[ { name: errors, namespace: AWS/Lambda, metric: Errors, resource: billing } ]",
              max = "2000")
          List<Alarm> alarms,
      @Field(value = "More alarms fire than were read.", example = "false") boolean truncated) {
    public Output {
      alarms = List.copyOf(alarms);
    }
  }

  /** One alarm that fires. */
  public record Alarm(
      @Field(value = "Its name.", example = "errors", max = "255") String name,
      @Field(
              value = "The namespace of its metric; empty for metric math and composite alarms.",
              example = "AWS/Lambda",
              max = "255")
          String namespace,
      @Field(
              value = "The name of its metric; empty for metric math and composite alarms.",
              example = "Errors",
              max = "255")
          String metric,
      @Field(
              value =
                  "The DynamoDB table, ElastiCache node, API, web ACL, queue, function or EventBridge rule; for `AWS/Usage`, the service's code in Service Quotas. Otherwise empty.",
              example = "billing",
              max = "1024")
          String resource) {}

  @Override
  public Output read(Input input, Context context) {
    Map<String, Object> firing =
        Map.of("stateValue", "ALARM", "alarmTypes", List.of("MetricAlarm", "CompositeAlarm"));
    Json answer =
        context
            .aws()
            .inRegion(input.region())
            .readAll("cloudwatch", "DescribeAlarms", firing, MOST);
    List<Alarm> alarms =
        Stream.of("metricAlarms", "compositeAlarms")
            .flatMap(type -> items(answer, type))
            .filter(alarm -> !text(alarm, "alarmName").startsWith("TargetTracking-"))
            .map(alarm ->
                new Alarm(
                    text(alarm, "alarmName"),
                    text(alarm, "namespace"),
                    text(alarm, "metricName"),
                    resource(alarm)))
            .toList();
    return new Output(
        alarms.stream().limit(MOST).toList(),
        answer.get("truncated").asBoolean() || alarms.size() > MOST);
  }

  private static String resource(Json alarm) {
    String namespace = text(alarm, "namespace");
    String value =
        items(alarm, "dimensions")
            .filter(dimension ->
                text(dimension, "name").matches(DIMENSIONS.getOrDefault(namespace, "")))
            .map(dimension -> text(dimension, "value"))
            .findFirst()
            .orElse("");
    return namespace.equals(USAGE)
        ? QUOTA_CODES.getOrDefault(value, value.toLowerCase(Locale.ROOT).replace(" ", ""))
        : value;
  }
}
