package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** {@code aws.alarms}: the CloudWatch alarms that fire, and what each is about. */
public final class ListAlarms {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.alarms", Input.class, Output.class)
          .summary(
              "Lists the CloudWatch alarms that fire, each with the resource that it is about.")
          .onAccount()
          .iam("cloudwatch:DescribeAlarms")
          .manual(
              "aws cloudwatch describe-alarms --state-value ALARM --alarm-types MetricAlarm CompositeAlarm")
          .build();

  private ListAlarms() {}

  public record Input(@SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.ListAlarms.Output")
  public record Output(
      @Describe(
              value =
                  "The alarms, without those of target tracking, which fire whenever there is little to do.",
              example =
                  "[ { name: errors, namespace: AWS/Lambda, metric: Errors, resource: billing } ]")
          @Bounds(max = "2000")
          List<Alarm> alarms,
      @Describe(value = "More alarms fire than were read.", example = "false") boolean truncated) {
    public Output {
      alarms = List.copyOf(alarms);
    }
  }

  /** One alarm that fires. */
  @TypeName("aws.ListAlarms.Alarm")
  public record Alarm(
      @Describe(value = "Its name.", example = "errors") @Bounds(max = "255") String name,
      @Describe(
              value = "The namespace of its metric; empty for metric math and composite alarms.",
              example = "AWS/Lambda")
          @Bounds(max = "255")
          String namespace,
      @Describe(
              value = "The name of its metric; empty for metric math and composite alarms.",
              example = "Errors")
          @Bounds(max = "255")
          String metric,
      @Describe(
              value =
                  "The DynamoDB table, ElastiCache node, API, web ACL, queue, function or EventBridge rule; for `AWS/Usage`, the service's code in Service Quotas. Otherwise empty.",
              example = "billing")
          @Bounds(max = "1024")
          String resource) {}
}
