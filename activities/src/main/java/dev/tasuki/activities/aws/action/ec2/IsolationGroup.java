package dev.tasuki.activities.aws.action.ec2;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsTags;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The security group that isolates one instance in one VPC. It is not shared, since opening it
 * would open all that are in it.
 */
record IsolationGroup(AwsStep step, String instance, String vpc) {
  static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final List<String> DIRECTIONS = List.of("Ingress", "Egress");

  /** All traffic: where the rules of a group show it, and the rule that allows it. */
  private enum Everywhere {
    IPV4("ipRanges", "cidrIp", "0.0.0.0/0"),
    IPV6("ipv6Ranges", "cidrIpv6", "::/0");

    private final String ranges;
    private final String field;
    private final String all;

    Everywhere(String ranges, String field, String all) {
      this.ranges = ranges;
      this.field = field;
      this.all = all;
    }

    boolean allowedBy(AwsAnswer rule) {
      return rule.text("ipProtocol").equals("-1") && rule.texts(ranges + "." + field).contains(all);
    }

    Map<String, Object> rule() {
      return Map.of("ipProtocol", "-1", ranges, List.of(Map.of(field, all)));
    }
  }

  static String name(String instance) {
    return "tasuki-isolation-" + instance;
  }

  static List<IsolationGroup> of(
      AwsStep step, String instance, List<InstanceInterface> interfaces) {
    return interfaces.stream()
        .map(InstanceInterface::vpc)
        .distinct()
        .map(vpc -> new IsolationGroup(step, instance, vpc))
        .toList();
  }

  private Optional<AwsAnswer> find() {
    return step
        .readAll(
            AwsCall.of(
                "ec2",
                "DescribeSecurityGroups",
                AwsTags.filter("group-name", List.of(name(instance)))))
        .items("securityGroups")
        .stream()
        .filter(group -> group.text("vpcId").equals(vpc))
        .findFirst();
  }

  private AwsAnswer await(Predicate<AwsAnswer> wanted) {
    return step.await(name(instance), PATIENCE, () -> find().filter(wanted));
  }

  /** Makes it if it is not there, and returns its id. */
  String create() {
    return find()
        .orElseGet(
            () -> {
              step.tryChange(
                  AwsCall.of(
                      "ec2",
                      "CreateSecurityGroup",
                      Map.of(
                          "groupName",
                          name(instance),
                          "vpcId",
                          vpc,
                          "description",
                          "Isolates " + instance)),
                  "InvalidGroup.Duplicate");
              return await(_ -> true);
            })
        .text("groupId");
  }

  /** Allows everything. EC2 does not track such connections, so they end with the rules. */
  void open(boolean ipv6) {
    AwsAnswer group = await(_ -> true);
    for (String direction : DIRECTIONS) {
      send(
          "Authorize",
          direction,
          group,
          lacking(group, direction, ipv6),
          "InvalidPermission.Duplicate");
    }
    // Closing removes the rules that it sees, so it must not read the group as it was before.
    await(
        now -> DIRECTIONS.stream().allMatch(direction -> lacking(now, direction, ipv6).isEmpty()));
  }

  /** Removes rules until the group shows none. */
  void close() {
    await(
        group -> {
          boolean closed = true;
          for (String direction : DIRECTIONS) {
            List<?> rules = rules(group, direction).stream().map(AwsAnswer::fields).toList();
            send("Revoke", direction, group, rules, "InvalidPermission.NotFound");
            closed &= rules.isEmpty();
          }
          return closed;
        });
  }

  /** For a step that was cancelled, which can neither pass a fence nor wait. */
  void closeUnfenced() {
    AwsAnswer group = await(_ -> true);
    for (String direction : DIRECTIONS) {
      request(
              "Revoke",
              direction,
              group,
              rules(group, direction).stream().map(AwsAnswer::fields).toList())
          .ifPresent(step::stop);
    }
  }

  /** While something else is in it, such as a detached interface, it stays, without rules. */
  void delete() {
    find()
        .ifPresent(
            group -> {
              close();
              step.tryChange(
                  AwsCall.of(
                      "ec2", "DeleteSecurityGroup", Map.of("groupId", group.text("groupId"))),
                  "DependencyViolation",
                  "InvalidGroup.NotFound");
            });
  }

  private static List<AwsAnswer> rules(AwsAnswer group, String direction) {
    return group.items(direction.equals("Ingress") ? "ipPermissions" : "ipPermissionsEgress");
  }

  private static List<Map<String, Object>> lacking(
      AwsAnswer group, String direction, boolean ipv6) {
    return Stream.of(Everywhere.values())
        .filter(family -> ipv6 || family == Everywhere.IPV4)
        .filter(family -> rules(group, direction).stream().noneMatch(family::allowedBy))
        .map(Everywhere::rule)
        .toList();
  }

  private void send(
      String verb, String direction, AwsAnswer group, List<?> rules, String doneAlready) {
    request(verb, direction, group, rules).ifPresent(call -> step.tryChange(call, doneAlready));
  }

  private static Optional<AwsCall> request(
      String verb, String direction, AwsAnswer group, List<?> rules) {
    return rules.isEmpty()
        ? Optional.empty()
        : Optional.of(
            AwsCall.of(
                "ec2",
                verb + "SecurityGroup" + direction,
                Map.of("groupId", group.text("groupId"), "ipPermissions", rules)));
  }
}
