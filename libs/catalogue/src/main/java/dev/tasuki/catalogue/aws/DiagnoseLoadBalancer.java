package dev.tasuki.catalogue.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** {@code aws.elb.diagnose}: why a load balancer fails requests or has unhealthy targets. */
public final class DiagnoseLoadBalancer {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.elb.diagnose", Input.class, Output.class)
          .summary("Finds why a load balancer has unhealthy targets or returns errors.")
          .onAccount()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(1), Duration.ofMinutes(2)))
          .iam(
              "cloudwatch:GetMetricData",
              "elasticloadbalancing:DescribeLoadBalancers",
              "elasticloadbalancing:DescribeTags",
              "elasticloadbalancing:DescribeTargetGroups",
              "elasticloadbalancing:DescribeTargetHealth")
          .manual(
              "aws elbv2 describe-target-health --target-group-arn ARN --include AnomalyDetection")
          .build();

  private DiagnoseLoadBalancer() {}

  public record Input(
      @Describe(
              value =
                  "The name, ARN or CloudWatch dimension of an Application or Network Load Balancer.",
              example = "app/shop/50dc6c495c0c9188")
          @Bounds(min = "1", max = "255")
          String loadBalancer,
      @Describe(
              value = "Only this target group, in the same forms; empty for all, up to 20.",
              example = "api")
          @Preset("")
          @Bounds(max = "255")
          String targetGroup,
      @Describe(value = "The percentage of 5xx responses that is normal.", example = "0.5")
          @Preset("1")
          @Bounds(min = "0", max = "50")
          double normal,
      @SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.DiagnoseLoadBalancer.Output")
  public record Output(
      @Describe(
              value =
                  "The deepest first. An empty list does not prove health. Later releases may add kinds.",
              example = "[ health-check-timeout ]")
          @Bounds(max = "16")
          List<Kind> causes,
      @Describe(
              value =
                  "The causes with what to do, and what could not be read, to be shown as it is.",
              example = "{ en: The target group api has no target. }")
          @BothLanguages
          Text finding,
      @Describe(
              value = "The ARN of the target group that has the first cause; empty for none.",
              example =
                  "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/api/73e2d6bc24d8a067")
          @Bounds(max = "255")
          String targetGroup,
      @Describe(
              value =
                  "Its targets that return far more errors than the others, if it can spare them and Kubernetes does not manage it.",
              example = "[ { id: i-0123456789abcdef0, port: 8080 } ]")
          @Bounds(max = "10")
          List<Target> outliers,
      @Describe(
              value = "CloudWatch has counted requests in the last five minutes.",
              example = "true")
          boolean measured,
      @Describe(
              value = "The percentage of them that targets answered with 5xx; 0 if not measured.",
              example = "12.5")
          double errorPercent,
      @Describe(
              value = "The same finding in parts, which the run keeps and shows as a card.",
              example = "{ causes: [ { object: api } ] }")
          FindingDetails details) {
    public Output {
      causes = List.copyOf(causes);
      outliers = List.copyOf(outliers);
    }
  }

  /** A registered target. */
  @TypeName("aws.DiagnoseLoadBalancer.Target")
  public record Target(
      @Describe(value = "Its instance id or IP address.", example = "i-0123456789abcdef0")
          @Bounds(max = "255")
          String id,
      @Describe(value = "Its port.", example = "8080") long port) {}

  /** The kinds of cause, the deepest first. */
  public enum Kind {
    @JsonProperty("unavailable")
    UNAVAILABLE,
    @JsonProperty("no-targets")
    NO_TARGETS,
    @JsonProperty("zone")
    ZONE,
    @JsonProperty("targets-unused")
    TARGETS_UNUSED,
    @JsonProperty("health-check-timeout")
    HEALTH_CHECK_TIMEOUT,
    @JsonProperty("health-check-status")
    HEALTH_CHECK_STATUS,
    @JsonProperty("health-check-fails")
    HEALTH_CHECK_FAILS,
    @JsonProperty("outliers")
    OUTLIERS,
    @JsonProperty("target-errors")
    TARGET_ERRORS,
    @JsonProperty("balancer-errors")
    BALANCER_ERRORS
  }
}
