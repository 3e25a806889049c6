package dev.tasuki.sandbox.aws;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.aws.wire.WireCall;

/**
 * A request to AWS, as barriers and tests see it.
 *
 * @param service botocore's name, such as {@code autoscaling}
 * @param action such as {@code TerminateInstanceInAutoScalingGroup}
 * @param parameters with the model's names; times in RFC 3339, bytes in Base64
 * @param accessKey the id of the key that signed it
 * @param changing false for reads and dry runs
 */
public record AwsRequest(
    String service,
    String action,
    JsonNode parameters,
    String account,
    String region,
    String accessKey,
    boolean changing) {
  static AwsRequest of(WireCall call, String accessKey) {
    return new AwsRequest(
        call.operation().serviceName(),
        call.operation().name(),
        call.parameters().deepCopy(),
        call.account(),
        call.region(),
        accessKey,
        call.changing());
  }

  /** Such as {@code ec2:CreateVolume}. */
  public String operation() {
    return service + ":" + action;
  }
}
