package dev.tasuki.aws.call;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One request to AWS.
 *
 * @param account as tasuki.yml names it; empty for that of the attempt's target
 * @param region empty for the target's, or else the account's first
 * @param service as in {@code aws.call}, such as {@code ec2} or {@code sso-admin}
 * @param operation as the API names it, such as {@code DescribeInstances}
 * @param params named as in the SDK for Java ({@code dbClusterIdentifier}): maps, lists, texts,
 *     numbers, booleans. A time is an {@code Instant} or ISO-8601 text; bytes are a {@code byte[]},
 *     or text that is sent as UTF-8
 */
public record AwsCall(
    String account,
    String region,
    String service,
    String operation,
    SortedMap<String, Object> params) {
  public AwsCall {
    params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
  }

  /** In the account and region of the attempt's target. */
  public static AwsCall of(String service, String operation, Map<String, ?> params) {
    return new AwsCall("", "", service, operation, new TreeMap<>(params));
  }

  public AwsCall inRegion(String other) {
    return new AwsCall(account, other, service, operation, params);
  }

  /** Only for an account that tasuki.yml names for the purpose, never one that an input names. */
  public AwsCall inAccount(String other) {
    return new AwsCall(other, region, service, operation, params);
  }

  /** The same with one more parameter. */
  public AwsCall with(String name, Object value) {
    SortedMap<String, Object> more = new TreeMap<>(params);
    more.put(name, value);
    return new AwsCall(account, region, service, operation, more);
  }

  /** Without the parameters, which may hold secrets. */
  @Override
  public String toString() {
    return service + " " + operation;
  }
}
