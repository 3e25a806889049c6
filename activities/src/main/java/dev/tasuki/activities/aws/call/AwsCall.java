package dev.tasuki.activities.aws.call;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.values.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One request to AWS.
 *
 * @param account as tasuki.yml names it; empty for that of the attempt's target
 * @param region empty for the target's, or else the account's first
 * @param service as in {@code aws.call}, such as {@code ec2} or {@code sso-admin}
 * @param operation as the API names it, such as {@code DescribeInstances}
 * @param params named as in the SDK for Java ({@code dbClusterIdentifier}): maps, lists, texts,
 *     numbers, booleans. A time is an {@code Instant} or ISO-8601 text; bytes are a {@code byte[]},
 *     or Base64 text
 * @param timeout from sending to the end of the answer; of a change at most the {@code request} of
 *     its contract
 */
public record AwsCall(
    String account,
    String region,
    String service,
    String operation,
    SortedMap<String, Object> params,
    Duration timeout) {
  public AwsCall {
    params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
  }

  /** In the account and region of the attempt's target. */
  public static AwsCall of(String service, String operation, Map<String, ?> params) {
    return new AwsCall(
        "",
        "",
        service,
        operation,
        new TreeMap<>(params),
        Timing.ofChange(TargetKind.ACCOUNT).request());
  }

  public AwsCall inRegion(String other) {
    return new AwsCall(account, other, service, operation, params, timeout);
  }

  /** Only for an account that tasuki.yml names for the purpose, never one that an input names. */
  public AwsCall inAccount(String other) {
    return new AwsCall(other, region, service, operation, params, timeout);
  }

  /** The same with one more parameter. */
  public AwsCall with(String name, Object value) {
    SortedMap<String, Object> more = new TreeMap<>(params);
    more.put(name, value);
    return new AwsCall(account, region, service, operation, more, timeout);
  }

  public AwsCall within(Duration other) {
    return new AwsCall(account, region, service, operation, params, other);
  }

  /**
   * The same for each attempt of a group that sends this request. A UUID, which every service
   * takes.
   */
  public String token(Attempt attempt) {
    String request = Json.write(List.of(attempt.call().token(), service, operation, params));
    return UUID.nameUUIDFromBytes(request.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Without the parameters, which may hold secrets. */
  @Override
  public String toString() {
    return service + " " + operation;
  }
}
