package dev.tasuki.activities.script.host;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The EC2 instances that have all of a runner's tags, in the account and region of a step. */
public final class TaggedInstances {
  private static final int MOST = 5000;
  private static final Pattern ID = Pattern.compile("i-(?:[0-9a-f]{8}|[0-9a-f]{17})");
  private static final Set<String> GONE = Set.of("shutting-down", "terminated");

  private final AwsCalls aws;
  private final Attempt attempt;
  private final String runner;
  private final Map<String, String> tags;

  /**
   * A declared instance.
   *
   * @param address its private IPv4 address, or else its IPv6 address
   * @param dnsName its private name; may be empty
   */
  public record Instance(String id, String address, String dnsName) {}

  /** Without tags, no instance is declared. */
  public TaggedInstances(AwsCalls aws, Attempt attempt, String runner, Map<String, String> tags) {
    this.aws = aws;
    this.attempt = attempt;
    this.runner = runner;
    this.tags = new TreeMap<>(tags);
  }

  /** The sorted ids of those that are running and have these tags too. */
  public List<String> running(Map<String, String> further) {
    if (tags.isEmpty()) {
      return List.of();
    }
    List<Map<String, Object>> filters = new ArrayList<>();
    filters.add(filter("instance-state-name", "running"));
    tags.forEach((key, value) -> filters.add(filter("tag:" + key, value)));
    return describe(filters).stream()
        .filter(instance ->
            further.entrySet().stream()
                .allMatch(tag -> has(instance, tag.getKey(), tag.getValue())))
        .map(instance -> instance.text("instanceId"))
        .sorted()
        .toList();
  }

  /**
   * Finds one by its id. A stopped instance is found too, since it may come back.
   *
   * @throws RunbookException with {@code NOT_LISTED} if it lacks a tag, and with {@code
   *     TARGET_NOT_FOUND} if it is terminated or does not exist
   */
  public Instance require(String id) {
    if (tags.isEmpty() || !ID.matcher(id).matches()) {
      throw new RunbookException(RunbookError.NOT_LISTED, Text.of("hosts.not-listed", id, runner));
    }
    AwsAnswer instance =
        describe(List.of(filter("instance-id", id))).stream()
            .filter(found -> !GONE.contains(found.text("state.name")))
            .findFirst()
            .orElseThrow(() ->
                new RunbookException(RunbookError.TARGET_NOT_FOUND, Text.of("hosts.gone", id)));
    tags.forEach((key, value) -> {
      if (!has(instance, key, value)) {
        throw new RunbookException(
            RunbookError.NOT_LISTED, Text.of("hosts.lacks-tag", id, key + "=" + value, runner));
      }
    });
    String ipv4 = instance.text("privateIpAddress");
    return new Instance(
        id, ipv4.isEmpty() ? instance.text("ipv6Address") : ipv4, instance.text("privateDnsName"));
  }

  private static boolean has(AwsAnswer instance, String key, String value) {
    return instance.items("tags").stream()
        .anyMatch(tag -> tag.text("key").equals(key) && tag.text("value").equals(value));
  }

  private List<AwsAnswer> describe(List<Map<String, Object>> filters) {
    AwsCall call = AwsCall.of("ec2", "DescribeInstances", Map.of("filters", filters));
    AwsAnswer answer = aws.readAll(attempt, call, MOST);
    List<AwsAnswer> instances = answer.items("reservations.instances");
    if (answer.bool("truncated") || instances.size() > MOST) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("aws.too-many", call, MOST));
    }
    return instances;
  }

  private static Map<String, Object> filter(String name, String value) {
    return Map.of("name", name, "values", List.of(value));
  }
}
