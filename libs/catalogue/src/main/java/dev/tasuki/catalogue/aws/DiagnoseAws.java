package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** {@code aws.diagnose}: what CloudTrail and Health say about the resources behind a failure. */
public final class DiagnoseAws {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.diagnose", Input.class, Output.class)
          .summary(
              "Asks CloudTrail, CloudWatch and AWS Health about the resources that a failing workload uses.")
          .onAccount()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(1), Duration.ofMinutes(2)))
          .iam(
              "cloudtrail:LookupEvents",
              "cloudwatch:GetMetricData",
              "health:DescribeAffectedEntities",
              "health:DescribeEvents")
          .manual(
              "aws cloudtrail lookup-events --lookup-attributes AttributeKey=ResourceName,AttributeValue=NAME")
          .build();

  private DiagnoseAws() {}

  public record Input(
      @Describe(
              value = "The output `aws` of `kubernetes.diagnose`.",
              example = "[ { type: rds, id: orders, usedBy: Deployment/api } ]")
          @Bounds(max = "10")
          List<AwsResource> resources,
      @Describe(value = "How far back to look for changes.", example = "2h")
          @Preset("2h")
          @Bounds(min = "1m", max = "30d")
          Duration recent) {
    public Input {
      resources = List.copyOf(resources);
    }
  }

  @TypeName("aws.DiagnoseAws.Output")
  public record Output(
      @Describe(
              value =
                  "The resources that errors point at and that were changed, have a metric that has risen, or have an open Health event. An empty list does not prove health.",
              example = "[ orders ]")
          @Bounds(max = "3")
          List<String> causes,
      @Describe(value = "CloudTrail and Health both answered in full.", example = "true")
          boolean complete,
      @Describe(
              value =
                  "The causes, other events with the latest first, and what could not be checked, to be shown as it is.",
              example = "{ en: CloudTrail has no change of orders. }")
          @BothLanguages
          Text finding,
      @Describe(
              value = "The same finding in parts, which the run keeps and shows as a card.",
              example = "{ causes: [ { object: orders } ] }")
          FindingDetails details) {
    public Output {
      causes = List.copyOf(causes);
    }
  }
}
